#include "timeline/requestlog.h"

#include <algorithm>

namespace retrylab {

void RequestLog::add(const Event &event, int index, const Moment &moment)
{
    switch (event.kind) {
    case EventKind::RequestSent: addAttempt(event, index); break;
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
        for (Row &row : m_rows)
            row.finished = row.finished < 0 ? index : row.finished;
        break;
    default: break;
    }
    addEffects(event, index, moment);
}

std::optional<Verdict> RequestLog::verdictAt(const Row &row, qsizetype count) const
{
    Verdict verdict = Verdict::Nothing;
    for (const auto &[event, next] : m_requests[row.request].verdicts) {
        if (event < count)
            verdict = next;
    }
    const bool isFinished = row.finished >= 0 && row.finished < count;
    return isFinished || verdict == Verdict::Duplicate ? std::optional(verdict) : std::nullopt;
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

void RequestLog::addAttempt(const Event &event, int index)
{
    const Request &original = event.wish ? *event.wish : *event.request;
    const int request = m_requestByReference.value(original.reference(), int(m_requests.size()));
    if (request == m_requests.size()) {
        m_requests.append({original});
        m_requestByReference.insert(original.reference(), request);
    }
    if (event.wish && !m_requestByReference.contains(event.request->reference()))
        m_requestByReference.insert(event.request->reference(), request);
    int row = currentRow(event.client);
    if (row < 0 || m_rows[row].request != request) {
        row = int(m_rows.size());
        m_rows.append({event.client, request});
        m_rowsOfClient[event.client].append(row);
    }
    m_rows[row].attempts.append({event.tryNo, event.request->rid, index});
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

/// Updates the verdicts that the event can have changed, and notes which attempts made a duplicate.
void RequestLog::addEffects(const Event &event, int index, const Moment &moment)
{
    const auto update = [&](const Request &request) {
        if (const int known = m_requestByReference.value(request.reference(), -1); known >= 0)
            updateVerdict(known, index, moment);
    };
    const auto addOrigins = [&](const QList<Origin> &origins, int (Moment::*count)(const Origin &) const) {
        for (const Origin &origin : origins) {
            update({origin.scope, origin.rid, {}});
            if (!count || (moment.*count)(origin) < 2)
                continue;
            if (Attempt *attempt = attemptAt(locate(origin.client, origin.tryNo, origin.rid)))
                attempt->madeDuplicate = true;
        }
    };
    if (m_requests.isEmpty())
        return;
    if (event.request)
        update(*event.request);
    if (event.changes) {
        addOrigins(event.changes->jobOrigins, &Moment::jobsOfSameRequest);
        addOrigins(event.changes->recordOrigins, nullptr);
    }
    if (event.outside) {
        addOrigins(event.outside->mailOrigins, &Moment::mailsOfSameRequest);
        addOrigins(event.outside->chargeOrigins, &Moment::chargesOfSameRequest);
        addOrigins(event.outside->numberOrigins, nullptr);
    }
    const bool removesRows = event.changes && event.kind != EventKind::StepDone &&
                             !(event.changes->rows.jobsRemoved.isEmpty() && event.changes->rows.recordsRemoved.isEmpty());
    if (removesRows || event.cut || event.kind == EventKind::RunEnded || event.kind == EventKind::Refunded) {
        for (int request = 0; request < m_requests.size(); ++request)
            updateVerdict(request, index, moment);
    }
}

void RequestLog::updateVerdict(int request, int index, const Moment &moment)
{
    Tracked &tracked = m_requests[request];
    const Evidence evidence = moment.evidence(tracked.request);
    Stored stored{{evidence.jobs, evidence.records - evidence.elsewhere}, evidence.inProgress > 0};
    if (evidence.items > 1) { // The evidence counts the jobs of one item only.
        stored.counts.jobs = std::ranges::count_if(moment.jobs(), [&](const Moment::Job &job) {
            return m_requestByReference.value(Request{job.origin.scope, job.origin.rid, {}}.reference(), -1) == request;
        });
    }
    if (stored != (tracked.stored.isEmpty() ? Stored() : tracked.stored.constLast().second))
        tracked.stored.append({index, stored});
    const Verdict verdict = judge(evidence);
    if (tracked.verdicts.isEmpty() || tracked.verdicts.constLast().second != verdict)
        tracked.verdicts.append({index, verdict});
}

} // namespace retrylab
