#pragma once

#include "model/events/event.h"
#include "model/experiment/experiment.h"

#include <QHash>
#include <QSet>

namespace retrylab {

/// Tells the user's actions from automatic retries and from the script, which is among the settings.
class ManualActionReader
{
public:
    explicit ManualActionReader(Experiment experiment) : m_experiment(std::move(experiment)) {}

    /// Takes the events in order. Returns the name of a manual action in the current language, or else an empty text. Faults of
    /// messages are not included.
    QString read(const Event &event);

private:
    QString readKill(const Event &event) const;
    QString readRequest(const Event &event);
    QString readDeletion();

    Experiment m_experiment;
    qsizetype m_scriptPosition = 0; ///< Counts the follow-ups that are over.
    QSet<int> m_backingOff, m_waiting;
    QSet<int> m_retriedByScript; ///< In the current follow-up.
    QHash<int, Request> m_firstRequests;
    bool m_hasEnded = false;
};

/// Follows a run, and lists everything in it that its settings alone would not have caused.
class ManualActionLog
{
public:
    /// Reads the events that are new since the last call. Replace the object for another run or language.
    const QStringList &update(const Experiment &experiment, const QList<Event> &events);

private:
    std::optional<ManualActionReader> m_reader;
    qsizetype m_seen = 0;
    QStringList m_actions;
};

/// "delete records → retry ×2"
QString actionSequenceText(const QStringList &actions);

/// The run's settings, with the kill point at which the user crashed it, if the planned one was never reached.
Experiment settingsAsRun(const Recording &run);

} // namespace retrylab
