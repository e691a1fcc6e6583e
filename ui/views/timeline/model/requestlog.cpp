#include "views/timeline/model/requestlog.h"

#include <algorithm>
#include <utility>

namespace retrylab {

void RequestLog::add(const Event &event, int index, const Moment &moment)
{
    const Assessment &assessment = moment.assessment();
    while (m_requests.size() < assessment.requestCount())
        m_requests.append({assessment.at(int(m_requests.size())).request});
    switch (event.kind) {
    case EventKind::RequestSent: addAttempt(event, index, assessment); break;
    case EventKind::RequestReceived:
        if (event.request) {
            const Place place = m_attemptOfWorker[event.worker] = locate(event.client, event.tryNo, event.request->rid);
            if (Attempt *attempt = attemptAt(place); attempt && attempt->received < 0)
                attempt->received = index;
        }
        break;
    case EventKind::RequestLost: setOutcome(locate(event.client, event.tryNo, event.request->rid), index); break;
    case EventKind::Replied: addReply(event, index); break;
    case EventKind::Killed:
    case EventKind::WorkerEnded:
        if (!event.powerCut) {
            setOutcome(m_attemptOfWorker.value(event.worker), index);
            addKill(event, index, assessment);
            break;
        }
        m_powerCut = index;
        for (const QList<int> &rows : std::as_const(m_rowsOfClient)) {
            const int row = rows.constLast();
            setOutcome({row, int(m_rows[row].attempts.size()) - 1}, index);
        }
        break;
    case EventKind::ClientTimedOut:
    case EventKind::ClientBacksOff:
    case EventKind::ClientGaveUp: addClientEvent(event, index); break;
    case EventKind::RunEnded: // Clients may still be waiting if a power cut corrupted the file.
        m_hasEnded = true;
        for (Row &row : m_rows)
            row.finished = row.finished < 0 ? index : row.finished;
        break;
    default: break;
    }
    addEffects(index, assessment);
}

std::optional<Judgement> RequestLog::verdictAt(const Row &row, qsizetype count) const
{
    Judgement verdict;
    for (const auto &[event, next] : m_requests[row.request].verdicts) {
        if (event < count)
            verdict = next;
    }
    const bool isFinished = row.finished >= 0 && row.finished < count;
    return isFinished || verdict.verdict == Verdict::Duplicate ? std::optional(verdict) : std::nullopt;
}

RequestLog::Stored RequestLog::storedAt(const Row &row, qsizetype count) const
{
    Stored stored;
    for (const auto &[event, next] : m_requests[row.request].stored) {
        if (event < count)
            stored = next;
    }
    return stored;
}

int RequestLog::currentRow(int client) const
{
    const auto rows = m_rowsOfClient.constFind(client);
    return rows == m_rowsOfClient.constEnd() ? -1 : rows->constLast();
}

RequestLog::Place RequestLog::locate(int client, int tryNo, const QString &rid) const
{
    const QList<int> rows = m_rowsOfClient.value(client);
    for (auto row = rows.crbegin(); row != rows.crend(); ++row) {
        const QList<Attempt> &attempts = m_rows[*row].attempts;
        for (int i = int(attempts.size()) - 1; i >= 0; --i) {
            if (attempts[i].tryNo == tryNo && attempts[i].rid == rid)
                return {*row, i};
        }
    }
    return {};
}

void RequestLog::addAttempt(const Event &event, int index, const Assessment &assessment)
{
    const int request = assessment.indexOf(*event.request);
    int row = currentRow(event.client);
    if (row < 0 || m_rows[row].request != request) {
        row = int(m_rows.size());
        m_rows.append({event.client, request});
        m_rowsOfClient[event.client].append(row);
    }
    m_rows[row].attempts.append({event.tryNo, event.request->rid, index});
    m_rows[row].attempts.last().extendsRun = std::exchange(m_hasEnded, false);
}

void RequestLog::addKill(const Event &event, int index, const Assessment &assessment)
{
    if (event.relay) {
        if (const auto row = std::ranges::find(m_rows, assessment.indexOfWorker(event.worker), &Row::request);
            row != m_rows.end())
            row->attempts.last().killed = index;
    } else if (Attempt *attempt = attemptAt(m_attemptOfWorker.value(event.worker)); attempt && event.tryNo > 0) {
        attempt->killed = index;
    }
}

void RequestLog::addReply(const Event &event, int index)
{
    const Place place = locate(event.client, event.tryNo, event.request->rid);
    Attempt *attempt = attemptAt(place);
    if (!attempt)
        return;
    if (attempt->outcome < 0 || attempt->ended < 0) // A reply in flight outlives its worker.
        attempt->outcome = index;
    if (event.lost || event.late)
        return;
    Row &row = m_rows[place.row];
    Attempt &awaited = event.reply->isFinal() ? row.attempts.last() : *attempt;
    if (awaited.ended < 0)
        awaited.ended = index;
    if (event.reply->isFinal() && row.finished < 0)
        row.finished = index;
}

void RequestLog::addClientEvent(const Event &event, int index)
{
    const int row = currentRow(event.client);
    if (row < 0)
        return;
    Attempt &attempt = m_rows[row].attempts.last();
    if (attempt.ended < 0)
        attempt.ended = index;
    if (event.kind == EventKind::ClientBacksOff)
        attempt.backoff = index;
    if (event.kind == EventKind::ClientGaveUp && m_rows[row].finished < 0)
        m_rows[row].finished = index;
}

void RequestLog::setOutcome(Place place, int index)
{
    if (Attempt *attempt = attemptAt(place); attempt && attempt->outcome < 0)
        attempt->outcome = index;
}

/// Records the verdicts that the event has changed, and which attempts repeated an effect.
void RequestLog::addEffects(int index, const Assessment &assessment)
{
    const bool isCorrupt = assessment.verdict() == Verdict::Corrupt;
    if (std::exchange(m_isCorrupt, isCorrupt) != isCorrupt) {
        for (int request = 0; request < m_requests.size(); ++request)
            updateVerdict(request, index, assessment);
    }
    for (const int request : assessment.changedRequests())
        updateVerdict(request, index, assessment);
    for (const Repetition &repetition : assessment.repetitions()) {
        for (const int row : m_rowsOfClient.value(repetition.cause.client)) {
            for (Attempt &attempt : m_rows[row].attempts) {
                if (m_rows[row].request == repetition.request && attempt.tryNo == repetition.cause.tryNo &&
                    attempt.duplicated < 0)
                    attempt.duplicated = index;
            }
        }
    }
}

void RequestLog::updateVerdict(int request, int index, const Assessment &assessment)
{
    Tracked &tracked = m_requests[request];
    const RequestAssessment now = assessment.at(request);
    const Stored stored{now.rows, now.evidence.inProgress > 0};
    if (stored != (tracked.stored.isEmpty() ? Stored() : tracked.stored.constLast().second))
        tracked.stored.append({index, stored});
    if (tracked.verdicts.isEmpty() || tracked.verdicts.constLast().second != now.judgement)
        tracked.verdicts.append({index, now.judgement});
}

} // namespace retrylab
