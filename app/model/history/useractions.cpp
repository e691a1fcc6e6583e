#include "model/history/useractions.h"

namespace retrylab {

UserAction UserActionTracker::read(const Event &event, const Experiment &experiment)
{
    const auto onlyIf = [](bool condition, UserAction action) { return condition ? action : UserAction::None; };
    const bool deliversByHand = experiment.messages && experiment.schedule.isEmpty();
    switch (event.kind) {
    case EventKind::ClientBacksOff:
        m_backingOff << event.client;
        m_waiting.remove(event.client);
        break;
    case EventKind::ClientGaveUp: m_waiting.remove(event.client); break;
    case EventKind::Replied:
        if (!event.lost && !event.late)
            m_waiting.remove(event.client);
        return onlyIf(deliversByHand && event.lost && event.instead, UserAction::DropReply);
    case EventKind::RunEnded:
        m_backingOff.clear();
        m_waiting.clear();
        m_hasEnded = true;
        break;
    case EventKind::RequestSent: return event.request ? readRequest(event, experiment) : UserAction::None;
    case EventKind::RecordsDeleted: return readDeletion(experiment);
    case EventKind::Killed: return onlyIf(event.byHand, UserAction::Kill);
    case EventKind::ClockMoved: return UserAction::MoveClock;
    case EventKind::Refunded: return UserAction::Reconcile;
    case EventKind::CallAnswered: return onlyIf(event.worker < 0, UserAction::Reconcile);
    case EventKind::TrafficStopped: return onlyIf(event.byHand, UserAction::StopTraffic);
    case EventKind::FileChanged: return UserAction::ChangeFile;
    case EventKind::RequestLost: return onlyIf(deliversByHand, UserAction::DropRequest);
    case EventKind::MessageDoubled: return onlyIf(deliversByHand, UserAction::DuplicateMessage);
    case EventKind::MessageHeld: return onlyIf(deliversByHand, UserAction::DelayMessage);
    default: break;
    }
    return UserAction::None;
}

/// The script acts only while no client is busy. It skips its deletion if the user has just made one.
UserAction UserActionTracker::readDeletion(const Experiment &experiment)
{
    const bool isDue = experiment.script.followUps.value(m_scriptPosition, FollowUp::Retry) == FollowUp::DeleteRecords;
    m_scriptPosition += isDue ? 1 : 0;
    const bool isAtRest = !m_firstRequests.isEmpty() && m_waiting.isEmpty() && m_backingOff.isEmpty();
    return isDue && isAtRest ? UserAction::None : UserAction::DeleteRecords;
}

UserAction UserActionTracker::readRequest(const Event &event, const Experiment &experiment)
{
    const bool isAutomatic = m_backingOff.remove(event.client), wasWaiting = m_waiting.contains(event.client);
    m_waiting << event.client;
    if (event.tryNo == 1)
        m_firstRequests[event.client] << *event.request;
    if (event.tryNo == 1 || isAutomatic)
        return UserAction::None;

    const FollowUp due = experiment.script.followUps.value(m_scriptPosition, FollowUp::DeleteRecords);
    if (due != FollowUp::DeleteRecords && !wasWaiting && !m_hasEnded) {
        m_retriedByScript << event.client;
        if (due != FollowUp::RetryAlone && m_retriedByScript.size() >= experiment.clients) {
            m_retriedByScript.clear();
            ++m_scriptPosition;
        }
        return UserAction::None;
    }
    for (const Request &first : std::as_const(m_firstRequests[event.client])) {
        const Request usual = experiment.policy.asTry(first, event.client, event.tryNo);
        if (event.request->hasSameKey(usual))
            return event.request->payload == usual.payload ? UserAction::Retry : UserAction::RetryWithOtherPayload;
    }
    return UserAction::RetryWithOtherId;
}

} // namespace retrylab
