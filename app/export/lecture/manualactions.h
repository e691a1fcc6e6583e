#pragma once

#include "model/events/event.h"
#include "model/experiment/experiment.h"
#include "model/history/useractions.h"

#include <QHash>
#include <QSet>

namespace retrylab {

/// The name of an action in the current language. `event` is the one that it caused.
QString userActionText(UserAction action, const Event &event, const Experiment &experiment);

/// Follows a run, and lists everything in it that its settings alone would not have caused.
class ManualActionLog
{
public:
    /// Reads the events that are new since the last call. Replace the object for another run or language.
    const QStringList &update(const Experiment &experiment, const QList<Event> &events);

private:
    UserActionTracker m_tracker;
    qsizetype m_seen = 0;
    QStringList m_actions;
};

/// "delete records → retry ×2"
QString actionSequenceText(const QStringList &actions);

/// The run's settings, with the kill point at which the user crashed it, if the planned one was never reached.
Experiment settingsAsRun(const Recording &run);

} // namespace retrylab
