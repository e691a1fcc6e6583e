#include "views/timeline/model/requestlog.h"

#include <algorithm>
#include <utility>

namespace retrylab {

void RequestLog::add(const Event &event, int index, const Moment &moment)
{
    const Assessment &assessment = moment.assessment();
    while (m_rows.size() < assessment.requestCount()) {
        const RequestAssessment &added = assessment.requests()[m_rows.size()];
        m_rows.append({added.request, added.client});
    }
    switch (event.kind) {
    case EventKind::RequestSent: addAttempt(event, index, assessment.indexOf(*event.request)); break;
    case EventKind::RequestReceived:
        if (event.request)
            m_attemptOfWorker[event.worker] = locate(event.client, event.tryNo, event.request->rid);
        break;
    case EventKind::RequestLost: setOutcome(locate(event.client, event.tryNo, event.request->rid), index); break;
    case EventKind::Replied: addReply(event, index); break;
    case EventKind::Killed:
    case EventKind::WorkerEnded:
        setOutcome(m_attemptOfWorker.value(event.worker), index);
        for (int client = 0; event.powerCut && client < moment.clients().size(); ++client)
            setOutcome(latestOf(client), index);
        break;
    case EventKind::ClientTimedOut:
    case EventKind::ClientBacksOff:
    case EventKind::ClientGaveUp: addClientEvent(event, index); break;
    default: break;
    }
}

RequestLog::Place RequestLog::latestOf(int client) const
{
    const QList<Place> places = m_attemptsOfClient.value(client);
    return places.value(places.size() - 1);
}

RequestLog::Place RequestLog::locate(int client, int tryNo, const QString &rid) const
{
    const QList<Place> places = m_attemptsOfClient.value(client);
    const auto found = std::find_if(places.crbegin(), places.crend(), [&](Place place) {
        const Attempt &attempt = m_rows[place.row].attempts[place.attempt];
        return attempt.tryNo == tryNo && attempt.rid == rid;
    });
    return found == places.crend() ? Place() : *found;
}

void RequestLog::addAttempt(const Event &event, int index, int request)
{
    if (request < 0)
        return;
    QList<Attempt> &attempts = m_rows[request].attempts;
    m_attemptsOfClient[event.client].append({request, int(attempts.size())});
    attempts.append({event.client, event.tryNo, event.request->rid, index});
}

void RequestLog::addReply(const Event &event, int index)
{
    Attempt *attempt = attemptAt(locate(event.client, event.tryNo, event.request->rid));
    if (!attempt)
        return;
    if (attempt->outcome < 0 || attempt->ended < 0) // A reply in flight outlives its worker.
        attempt->outcome = index;
    if (event.lost || event.late)
        return;
    if (Attempt *awaited = event.reply->isFinal() ? attemptAt(latestOf(event.client)) : attempt; awaited && awaited->ended < 0)
        awaited->ended = index;
}

void RequestLog::addClientEvent(const Event &event, int index)
{
    Attempt *attempt = attemptAt(latestOf(event.client));
    if (attempt && attempt->ended < 0)
        attempt->ended = index;
    if (attempt && event.kind == EventKind::ClientBacksOff)
        attempt->backoff = index;
}

void RequestLog::setOutcome(Place place, int index)
{
    if (Attempt *attempt = attemptAt(place); attempt && attempt->outcome < 0)
        attempt->outcome = index;
}

} // namespace retrylab
