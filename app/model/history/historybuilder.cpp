#include "model/history/historybuilder.h"

#include "model/history/moment.h"
#include "model/history/repeatdiagnosis.h"

namespace retrylab {

namespace {

/// Whether a step that succeeded shows that no earlier attempt had stored the key.
bool claimsKey(Step step, const Design &design)
{
    return step == Step::ReserveRecord || step == Step::InsertKeyedJob || (step == Step::InsertRecord && design.recordKey);
}

/// An idempotent step protects its own effect, but does not stop the attempt from making others.
RequestHistory::Check checkOfIdempotentStep(const RequestHistory::Attempt &attempt, Step step, int index)
{
    return attempt.check.at >= 0 ? attempt.check : RequestHistory::Check{.at = index, .step = step, .lookupAt = index};
}

CauseKind recordLossBy(const Event &event)
{
    if (event.kind == EventKind::RecordsDeleted || event.kind == EventKind::RecordsPurged)
        return CauseKind::RecordDeleted;
    if (event.cut)
        return CauseKind::RecordLostInPowerCut;
    return event.outside && event.outside->rows.forgotten ? CauseKind::RecordLostInCache : CauseKind::OtherProgram;
}

/// The rows that a service has just added, with the origins that the moment has completed.
template<typename Row>
QList<SeenRow<Row>> addedRows(const QList<SeenRow<Row>> &all, const QList<Row> &added)
{
    return all.last(added.size());
}

/// Reconciliation makes its charge on behalf of this attempt. -1 if there is none.
int recordingAttempt(const RequestHistory &history, const QString &rid)
{
    const auto found = std::ranges::find_if(
        history.attempts, [&rid](const RequestHistory::Attempt &one) { return one.rid == rid && one.recordedInFileAt >= 0; });
    return found == history.attempts.end() ? -1 : int(found - history.attempts.begin());
}

qint64 completedRecords(const RequestLedger::Tally &tally)
{
    return tally.records - tally.inProgress + tally.cacheEntries;
}

} // namespace

int HistoryBuilder::add(int operation, const QString &rid, const RequestLedger::Tally &tally)
{
    RequestHistory history{.rid = rid};
    history.hasEarlierEffects = tally.jobs != JobCounts() || tally.records + tally.mails + tally.charges + tally.unsent > 0;
    m_indices.insert(operation, int(m_requests.size()));
    m_requests.append({operation, history, tally});
    return int(m_requests.size()) - 1;
}

void HistoryBuilder::apply(const Event &event, int index, const Moment &now, const RequestLedger &ledger, QList<int> &changed)
{
    if (m_requests.isEmpty())
        return;
    m_repetitions.clear();
    const Input input{event, index, now, ledger, changed};
    switch (event.kind) {
    case EventKind::RequestReceived: {
        const int request = event.request ? indexOf(ledger.operationOf(*event.request)) : -1;
        start(input, {now.workers()[event.worker].relay ? -1 : request},
              {event.worker, event.client, event.tryNo, event.request->rid, now.experiment().designOfTry(event.tryNo).steps});
        break;
    }
    case EventKind::StepDone: applyStep(input); break;
    case EventKind::RecordsPurged: expireMemory(input); break;
    case EventKind::CallSent: m_caller = event.worker; break;
    case EventKind::Replied:
        if (const int request = indexOf(ledger.operationOf(*event.request));
            request >= 0 && !event.lost && event.reply->acknowledges())
            m_requests[request].history.acknowledgedAt = index;
        break;
    case EventKind::Killed:
    case EventKind::WorkerEnded:
        for (int worker = 0; worker < m_positions.size(); ++worker) {
            if (event.powerCut || worker == event.worker)
                interrupt(input, worker, true);
        }
        break;
    default: break;
    }
    if (event.worker >= 0 && event.worker < now.workers().size())
        updateActivity(input, event.worker);
    if (event.cut) {
        for (TrackedRequest &request : m_requests)
            request.history.powerCutAt = index;
    }
    for (const int request : std::as_const(changed))
        applyRemovals(input, m_requests[request]);
    applyRecords(input);
    applyJobs(input);
    applyExternalEffects(input);
    if (event.kind == EventKind::CallAnswered)
        m_caller = -1;
}

HistoryBuilder::Position &HistoryBuilder::positionOf(int worker)
{
    if (m_positions.size() <= worker)
        m_positions.resize(worker + 1);
    return m_positions[worker];
}

RequestHistory::Attempt *HistoryBuilder::attemptAt(const Position &position)
{
    return position.attempt < 0 ? nullptr : &m_requests[position.request].history.attempts[position.attempt];
}

HistoryBuilder::Position HistoryBuilder::locate(const Origin &origin, const RequestLedger &ledger) const
{
    const int request = indexOf(ledger.operationOf(origin));
    if (request < 0)
        return {};
    const QList<RequestHistory::Attempt> &attempts = history(request).attempts;
    for (int i = int(attempts.size()) - 1; i >= 0; --i) {
        if (attempts[i].worker == origin.worker && attempts[i].client == origin.client && attempts[i].tryNo == origin.tryNo)
            return {request, i};
    }
    return {request};
}

void HistoryBuilder::start(const Input &input, const Position &position, const RequestHistory::Attempt &attempt)
{
    Position &own = positionOf(input.event.worker);
    if (own.isActive) {
        --m_requests[own.request].activeAttempts;
        input.changed.append(own.request);
    }
    own = position;
    if (own.request < 0)
        return;
    RequestHistory &history = m_requests[own.request].history;
    const auto hasSameMessage = [&attempt](const RequestHistory::Attempt &other) {
        return other.message == attempt.message && !other.isFinished && other.interruptedAt < 0;
    };
    history.hasOverlap |= !attempt.message && m_requests[own.request].activeAttempts > 0;
    history.hasRelayOverlap |= attempt.message && std::ranges::any_of(history.attempts, hasSameMessage);
    own.attempt = int(history.attempts.size());
    history.attempts.append(attempt);
}

void HistoryBuilder::startRelayPass(const Input &input)
{
    const Event &event = input.event;
    const QList<Moment::Message> &outbox = input.now.outbox();
    const auto message = std::ranges::lower_bound(outbox, event.facts->message.value_or(-1), {},
                                                  [](const Moment::Message &one) { return one.row.id; });
    const bool isKnown = message != outbox.end() && message->row.id == event.facts->message;
    start(input, {isKnown ? locate(message->origin, input.ledger).request : -1},
          {.worker = event.worker,
           .rid = {},
           .steps = input.now.experiment().design.relay,
           .message = event.facts->message,
           .check = {.at = input.index, .step = Step::PickMessage, .lookupAt = input.index}});
}

void HistoryBuilder::applyStep(const Input &input)
{
    const Event &event = input.event;
    const protocol::StepDone &facts = *event.facts;
    const QList<Step> &steps = input.now.stepsOf(input.now.workers()[event.worker]);
    const Step step = steps.value(event.step, Step::Reply);
    if (step == Step::PickMessage)
        return startRelayPass(input);
    RequestHistory::Attempt *attempt = attemptAt(positionOf(event.worker));
    if (!attempt)
        return;
    attempt->wasKeyTaken = facts.wasKeyTaken();
    if (!facts.error.isEmpty())
        return interrupt(input, event.worker, false);
    attempt->hasUncommittedJob = facts.inTransaction && (attempt->hasUncommittedJob || facts.job);
    if (facts.called && facts.called->known && targetOf(step) != StepTarget::Cache)
        attempt->deduplicatedAt = input.index;
    const bool isWeakerCheck = facts.found == false && attempt->check.at >= 0 && !canFindEarlierAttempt(*attempt, step) &&
                               canFindEarlierAttempt(*attempt, attempt->check.step);
    if ((facts.found && !isWeakerCheck) || claimsKey(step, input.now.experiment().designOfTry(event.tryNo))) {
        const bool hasResult = facts.found.value_or(false) && facts.foundResult;
        attempt->check = {input.index, step, hasResult, facts.tookOver,
                          facts.found || attempt->check.at < 0 ? input.index : attempt->check.lookupAt};
        attempt->check.foundInProgress = facts.found == true && !hasResult && !facts.tookOver;
    }
    if (facts.job) {
        const auto check = step == Step::SetValue ? checkOfIdempotentStep(*attempt, step, input.index) : attempt->check;
        attempt->writes.append({Counted::Jobs, *facts.job, input.index, check, usesJobKey(step)});
    }
    if (facts.message && step == Step::InsertOutbox)
        attempt->writes.append({Counted::Mails, *facts.message, input.index, attempt->check});
    if (step == Step::Remember || step == Step::MarkSent)
        attempt->recordedAt = input.index;
    if (step == Step::SendMessage && facts.called && facts.called->known) {
        m_requests[positionOf(event.worker).request].history.ignoredAt = input.index;
        input.changed.append(positionOf(event.worker).request);
    }
    if (step == Step::Reply)
        attempt->repliedAt = input.index;
    attempt->nextStep = event.step + 1;
    attempt->isFinished = event.step + 1 == steps.size();
}

void HistoryBuilder::interrupt(const Input &input, int worker, bool crashed)
{
    const Position position = positionOf(worker);
    if (RequestHistory::Attempt *attempt = attemptAt(position); attempt && attempt->interruptedAt < 0) {
        attempt->interruptedAt = input.index;
        attempt->crashed = crashed;
        input.changed.append(position.request);
    }
    updateActivity(input, worker);
}

void HistoryBuilder::expireMemory(const Input &input)
{
    if (input.event.worker < 0)
        return;
    for (TrackedRequest &request : m_requests) {
        for (RequestHistory::Attempt &attempt : request.history.attempts) {
            if (attempt.worker == input.event.worker && attempt.recordedAt >= 0 && attempt.memoryExpiredAt < 0)
                attempt.memoryExpiredAt = input.index;
        }
    }
}

void HistoryBuilder::updateActivity(const Input &input, int worker)
{
    if (worker >= input.now.workers().size())
        return;
    const WorkerStatus &state = input.now.workers()[worker];
    Position &position = positionOf(worker);
    const bool isActive = position.request >= 0 && !state.relay &&
                          (state.phase == WorkerStatus::Phase::AtStep || state.phase == WorkerStatus::Phase::Blocked);
    if (std::exchange(position.isActive, isActive) == isActive)
        return;
    TrackedRequest &request = m_requests[position.request];
    request.activeAttempts += isActive ? 1 : -1;
    request.history.hasOverlap |= request.activeAttempts > 1;
    if (request.tally.inProgress > 0) // Only then does the verdict depend on it.
        input.changed.append(position.request);
}

/// Compares the request's tally with its previous one.
void HistoryBuilder::applyRemovals(const Input &input, TrackedRequest &request)
{
    const Event &event = input.event;
    const RequestLedger::Tally &after = input.ledger.tally(request.operation);
    const RequestLedger::Tally before = std::exchange(request.tally, after);
    RequestHistory &history = request.history;
    const bool keepsValue = after.superseded > 0 && after.keyedJobs == 0; // It still counts as a job.
    const auto isRemoved = [&event, keepsValue](const RequestHistory::Effect &effect) {
        if (effect.what == Counted::Jobs)
            return !keepsValue && event.changes && event.changes->rows.jobsRemoved.contains(effect.id);
        return event.outside &&
               (event.outside->rows.all || (effect.what == Counted::Charges && event.outside->rows.refunded.contains(effect.id)));
    };
    const bool losesEffect = (event.changes || event.outside) && history.effects.removeIf(isRemoved) > 0;
    if (event.cut && (losesEffect || after.unsent < before.unsent || after.superseded < before.superseded))
        history.lostInPowerCutAt = input.index;
    // Deleting an in-progress record also lets a retry through.
    if (completedRecords(after) < completedRecords(before) || after.records < before.records)
        history.recordLosses.append(
            {after.recordDeleted && !before.recordDeleted ? CauseKind::RecordDeleted : recordLossBy(event), input.index});
    if (after.overwritten > before.overwritten)
        history.overwrittenAt = input.index;
    if (after.refunds > before.refunds)
        history.refundedAt = input.index;
    if (event.kind == EventKind::FileChanged || after.deletedByOthers != before.deletedByOthers)
        history.changedByOthersAt = input.index;
}

void HistoryBuilder::applyRecords(const Input &input)
{
    const Event &event = input.event;
    for (qsizetype i = 0; event.changes && i < event.changes->rows.recordsAdded.size(); ++i) {
        const RecordRow &record = event.changes->rows.recordsAdded[i];
        Origin origin = event.changes->recordOrigins.value(i);
        origin.payload = record.payload;
        if (RequestHistory::Attempt *attempt = attemptAt(locate(origin, input.ledger))) {
            int &storedAt = record.result ? attempt->recordedAt : attempt->reservedAt;
            storedAt = storedAt < 0 ? input.index : storedAt;
            if (record.result && attempt->recordedInFileAt < 0)
                attempt->recordedInFileAt = input.index;
        }
    }
    if (!event.outside)
        return;
    for (const Moment::Number &entry : addedRows(input.now.numbers(), event.outside->rows.added.numbers)) {
        if (RequestHistory::Attempt *attempt = attemptAt(locate(entry.origin, input.ledger)))
            attempt->recordedAt = attempt->recordedInCacheAt = input.index;
    }
}

void HistoryBuilder::applyJobs(const Input &input)
{
    const auto &changes = input.event.changes;
    for (qsizetype i = 0; changes && i < changes->rows.jobsAdded.size(); ++i) {
        const JobRow &job = changes->rows.jobsAdded[i];
        Origin origin = changes->jobOrigins.value(i);
        origin.payload = input.now.experiment().designOfTry(origin.tryNo).payloadAndItemOf(job.payload).first;
        if (const Position position = locate(origin, input.ledger); position.request >= 0) {
            const RequestLedger::Tally &tally = m_requests[position.request].tally;
            addEffect(input, position.request, {Counted::Jobs, origin.item, job.id, position.attempt}, tally.jobsOf(origin.item));
        }
    }
}

void HistoryBuilder::applyExternalEffects(const Input &input)
{
    if (!input.event.outside)
        return;
    const OutsideTables &added = input.event.outside->rows.added;
    const Position caller = m_caller < 0 ? Position() : positionOf(m_caller);
    RequestHistory::Attempt *calling = attemptAt(caller);
    const bool isRelay = calling && calling->message;
    for (const Moment::Mail &mail : addedRows(input.now.mails(), added.mails)) {
        const Position inserter = locate(mail.origin, input.ledger);
        if (const int request = isRelay ? caller.request : inserter.request; request >= 0) {
            const int attempt = inserter.request == request ? inserter.attempt : -1;
            addEffect(input, request, {Counted::Mails, 0, mail.row.id, attempt, isRelay ? caller.attempt : -1},
                      m_requests[request].tally.mails);
        }
    }
    for (const Moment::Charge &charge : addedRows(input.now.charges(), added.charges)) {
        const Position position = locate(charge.origin, input.ledger);
        if (position.request < 0)
            continue;
        if (RequestHistory::Attempt *attempt = attemptAt(position); attempt && !charge.row.key.isEmpty()) {
            attempt->writes.append({Counted::Charges, charge.row.id, input.index,
                                    checkOfIdempotentStep(*attempt, Step::ChargeWithKey, input.index), true});
        }
        const int attempt = charge.origin.worker < 0 ? recordingAttempt(history(position.request), charge.origin.rid)
                                                     : position.attempt;
        addEffect(input, position.request, {Counted::Charges, 0, charge.row.id, attempt},
                  m_requests[position.request].tally.charges);
    }
}

void HistoryBuilder::addEffect(const Input &input, int request, RequestHistory::Effect effect, qint64 copies)
{
    RequestHistory &history = m_requests[request].history;
    effect.seenAt = input.index;
    if (copies > 1) {
        effect.causes = diagnoseDuplicate(history, effect);
        m_repetitions.append({request, effect.causes.constFirst()});
    }
    history.effects.append(effect);
}

} // namespace retrylab
