#pragma once

#include "model/events/event.h"

#include <QSet>

namespace retrylab {

/// Something that the user did to a run, and that its settings alone would not have caused.
enum class UserAction {
    None,
    Retry,
    RetryWithOtherId,
    RetryWithOtherPayload,
    Kill, ///< Or a power cut.
    DeleteRecords,
    MoveClock,
    Reconcile,
    StopTraffic,
    ChangeFile, ///< With another program.
    DropRequest,
    DropReply,
    DuplicateMessage,
    DelayMessage,
};

inline bool isRetry(UserAction action)
{
    return action >= UserAction::Retry && action <= UserAction::RetryWithOtherPayload;
}

/// Tells the user's actions from automatic retries, and from the script and the schedule, which are among the settings.
class UserActionTracker
{
public:
    /// Takes the events of one run in order.
    UserAction read(const Event &event, const Experiment &experiment);

private:
    UserAction readRequest(const Event &event, const Experiment &experiment);
    UserAction readDeletion(const Experiment &experiment);

    qsizetype m_scriptPosition = 0; ///< Counts the follow-ups that are over.
    QSet<int> m_backingOff, m_waiting;
    QSet<int> m_retriedByScript;                ///< In the current follow-up.
    QHash<int, QList<Request>> m_firstRequests; ///< By client.
    bool m_hasEnded = false;
};

} // namespace retrylab
