#include "trace/traceindex.h"

#include <algorithm>

namespace retrylab {

namespace {

/// The request whose charge reconciliation has refunded or asked for, or -1.
int reconciledRequestOf(const Event &event, const Moment &after)
{
    if (const auto key = event.call ? Request::fromReference(event.call->number) : std::nullopt)
        return after.assessment().indexOf(Origin{.scope = key->scope, .rid = key->rid});
    const auto refunded = std::ranges::find_if(after.charges(), [&event](const Moment::Charge &charge) {
        return event.outside && event.outside->rows.refunded.contains(charge.row.id);
    });
    return refunded == after.charges().end() ? -1 : after.assessment().indexOf(refunded->origin);
}

int lockHolderOf(const Event &blocked, const Moment &after)
{
    for (int worker = 0; worker < after.workers().size(); ++worker) {
        if (worker != blocked.worker && after.workers()[worker].txn == protocol::TxnState::Write)
            return worker;
    }
    return -1;
}

} // namespace

void TraceIndex::add(const Event &event, const Moment &after)
{
    const int index = int(m_requestOfEvent.size());
    const Assessment &assessment = after.assessment();
    const qsizetype knownRequests = m_requests.size();
    m_requests.resize(assessment.requestCount());
    noteEarlierRecords(event, index);
    if (event.kind == EventKind::StepBlocked)
        m_lockHolders.insert(index, lockHolderOf(event, after));
    const int request = attribute(event, after);
    m_requestOfEvent << request;
    if (isRetry(m_actions.read(event, after.experiment())))
        m_manualRetries << index;
    if (request >= 0)
        m_requests[request].events << index;
    else if (event.kind != EventKind::WorkerStarted && event.kind != EventKind::FilesSeen) // Frequent, and without a row.
        m_sharedEvents << index;
    for (const int changed : assessment.changedRequests()) {
        const RequestAssessment &now = assessment.requests()[changed];
        const Evidence &evidence = now.evidence;
        // The assessment counts a value that a later request has replaced as the request's job, but it is no longer a row.
        const RequestLedger &ledger = assessment.ledger();
        const qint64 jobs = evidence.items > 1 ? now.rows.jobs : ledger.tally(ledger.operationOf(now.request)).jobs.of(0);
        const Stored stored{.rows = {jobs, now.rows.records},
                            .isInProgress = evidence.inProgress > 0,
                            .hasExtraJob = evidence.jobs > 1 || evidence.itemsRepeated > 0 || evidence.reusesKey,
                            .unsent = evidence.unsent,
                            .emails = evidence.mails,
                            .charges = evidence.charges};
        if (changed >= knownRequests)
            addEarlierRows(changed, stored, assessment);
        if (stored == storedAt(changed, index + 1))
            continue;
        m_requests[changed].changes.append({index, stored});
        if (changed != request)
            m_requests[changed].events << index;
    }
}

void TraceIndex::noteEarlierRecords(const Event &event, int index)
{
    if (!event.changes)
        return;
    if (event.kind == EventKind::RunStarted) {
        for (const RecordRow &record : event.changes->rows.recordsAdded)
            m_earlierRecords.insert(record.rowid, record);
    }
    for (const qint64 rowid : event.changes->rows.recordsRemoved) {
        if (m_earlierRecords.contains(rowid)) {
            const RecordRow record = m_earlierRecords.take(rowid);
            m_removedRecords.insert(record.rid, {index, record});
        }
    }
}

/// The assessment knows a request only once it is sent. By then, the record that an earlier run left for it may be gone.
void TraceIndex::addEarlierRows(int request, const Stored &atFirstSend, const Assessment &assessment)
{
    Indexed &own = m_requests[request];
    Stored stored{.rows = atFirstSend.rows, .isInProgress = atFirstSend.isInProgress, .unsent = atFirstSend.unsent};
    for (const RemovedRecord &removed : m_removedRecords.values(assessment.requests()[request].request.rid)) { // Latest first.
        if (assessment.indexOf(ownerOf(removed.row)) != request)
            continue;
        own.changes.prepend({removed.event, stored});
        own.events.prepend(removed.event);
        ++stored.rows.records;
        stored.isInProgress |= !removed.row.result;
    }
    if (stored != Stored())
        own.changes.prepend({0, stored});
}

int TraceIndex::attribute(const Event &event, const Moment &after)
{
    const Assessment &assessment = after.assessment();
    if (event.powerCut || event.cut) {
        m_sentMessages = 0;
        return -1;
    }
    switch (event.kind) {
    case EventKind::RequestSent: return m_requestOfClient[event.client] = assessment.indexOf(*event.request);
    case EventKind::RequestQueued:
    case EventKind::RequestLost:
    case EventKind::MessageDoubled:
    case EventKind::MessageHeld:
    case EventKind::Replied: return assessment.indexOf(*event.request);
    case EventKind::ClientTimedOut:
    case EventKind::ClientBacksOff:
    case EventKind::ClientGaveUp: return m_requestOfClient.value(event.client, -1);
    case EventKind::RequestReceived:
        return m_requestOfWorker[event.worker] = event.request ? assessment.indexOf(*event.request) : requestOfNextMessage(after);
    case EventKind::StepDone:
        if (event.relay && event.facts->message)
            m_requestOfWorker[event.worker] = assessment.indexOfWorker(event.worker);
        break;
    case EventKind::Killed:
    case EventKind::WorkerEnded: return m_requestOfLastKill = m_requestOfWorker.value(event.worker, -1);
    case EventKind::CallAnswered:
    case EventKind::Refunded:
        if (event.worker < 0)
            return reconciledRequestOf(event, after);
        break;
    case EventKind::FileRead: return m_requestOfLastKill;
    case EventKind::WorkerStarted:
    case EventKind::RecordsPurged: return -1;
    default: break;
    }
    return m_requestOfWorker.value(event.worker, -1);
}

/// A relay's pass belongs to the oldest unsent message, until it has selected one.
int TraceIndex::requestOfNextMessage(const Moment &after)
{
    const QList<Moment::Message> &outbox = after.outbox();
    while (m_sentMessages < outbox.size() && outbox[m_sentMessages].row.sentAt)
        ++m_sentMessages;
    return m_sentMessages < outbox.size() ? after.assessment().indexOf(outbox[m_sentMessages].origin) : -1;
}

TraceIndex::Stored TraceIndex::storedAt(int request, qsizetype position) const
{
    if (request < 0 || request >= m_requests.size())
        return {};
    const auto &changes = m_requests[request].changes;
    const auto later = std::ranges::lower_bound(changes, position, {}, &std::pair<int, Stored>::first);
    return later == changes.begin() ? Stored() : std::prev(later)->second;
}

} // namespace retrylab
