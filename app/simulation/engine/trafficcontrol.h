#pragma once

#include "model/history/moment.h"

namespace retrylab {

/// The interventions in a traffic run: those of the user, and those that its events call for. Each waits for the end of the
/// current transition, so that the run can be repeated from its events.
class TrafficControl
{
public:
    struct Action
    {
        enum class Kind { Stop, Kill, CutPower };
        Kind kind = Kind::Stop;
        bool byUser = true;
        int worker = -1;
    };

    /// See RunOptions::staysSavable.
    explicit TrafficControl(bool keepsSavable) : m_keepsSavable(keepsSavable) {}

    void request(const Action &action) { m_actions << action; }
    /// `now` already includes the event.
    void observe(const Event &event, const Moment &now);
    bool hasAction() const { return !m_actions.isEmpty(); }
    Action takeAction() { return m_actions.takeFirst(); }

private:
    void stop();

    QList<Action> m_actions;
    int m_acknowledged = 0;
    qint64 m_recordingSize = 0;
    bool m_keepsSavable;
    bool m_hasStopped = false;
};

} // namespace retrylab
