#include "views/timeline/model/marklog.h"

#include "narration/shortlabels.h"
#include "views/timeline/model/causes.h"
#include "views/timeline/model/commitsync.h"
#include "views/timeline/model/requestlog.h"

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

Step stepOfEvent(const Event &event, const Experiment &experiment)
{
    return (event.relay ? experiment.design.relay : experiment.designOfTry(event.tryNo).steps).value(event.step, Step::Reply);
}

Mark::Finding findingOf(const protocol::StepDone &facts, Step step)
{
    if (!facts.error.isEmpty())
        return Mark::Finding::Failed;
    if (facts.rolledBack && step == Step::Commit)
        return Mark::Finding::RolledBack;
    if (facts.tookOver)
        return Mark::Finding::LeaseExpired;
    if (facts.found.value_or(false) && !isRelayStep(step))
        return facts.foundResult ? Mark::Finding::Found : Mark::Finding::InProgress;
    return Mark::Finding::None;
}

bool removesRows(const TableChanges &rows)
{
    return !(rows.jobsRemoved.isEmpty() && rows.recordsRemoved.isEmpty() && rows.outboxRemoved.isEmpty());
}

int rowOrNone(int row)
{
    return row < 0 ? Mark::noRow : row;
}

} // namespace

void MarkLog::add(const Input &input)
{
    const Event &event = input.event();
    switch (event.kind) {
    case EventKind::RequestSent:
        appendForClient(Mark::Kind::Send, input, Tone::Plain);
        m_inFlight.emplace(MessageKey{event.client, event.tryNo, event.request->rid, false}, int(m_marks.size()) - 1);
        break;
    case EventKind::RequestQueued:
        if (const auto sent = m_inFlight.find({event.client, event.tryNo, event.request->rid, false}); sent != m_inFlight.end())
            m_queued.insert(sent->second);
        break;
    case EventKind::RequestReceived: addReceipt(input); break;
    case EventKind::RequestLost: appendForClient(Mark::Kind::Lost, input, Tone::Bad).send = takeSend(event, false); break;
    case EventKind::MessageDoubled:
    case EventKind::MessageHeld: addMessageFault(input); break;
    case EventKind::Replied: addReply(input); break;
    case EventKind::StepBlocked: append(Mark::Kind::Wait, input, handlingOf(input), Tone::Warn); break;
    case EventKind::StepDone: addStep(input); break;
    case EventKind::CallAnswered:
    case EventKind::ServiceEnded:
    case EventKind::Refunded: addCall(input); break;
    case EventKind::Killed:
    case EventKind::WorkerEnded:
        addInterruptedStep(input);
        event.powerCut ? addPowerCut(input) : addDeath(input);
        break;
    case EventKind::ClientTimedOut: appendForClient(Mark::Kind::ClientNote, input, Tone::Warn); break;
    case EventKind::ClientGaveUp: appendForClient(Mark::Kind::ClientNote, input, Tone::Bad); break;
    case EventKind::RunStarted:
    case EventKind::FileRead:
    case EventKind::FileChanged:
    case EventKind::RecordsDeleted:
    case EventKind::RecordsPurged: addState(input); break;
    case EventKind::RunEnded:
        if (!event.intact && (m_marks.isEmpty() || input.events[m_marks.constLast().event].intact))
            append(Mark::Kind::State, input, -1, Tone::Bad);
        break;
    case EventKind::Failed: append(Mark::Kind::State, input, -1, Tone::Bad); break;
    default: break;
    }
    const int deleted = input.moment.deletedRecords();
    if (std::exchange(m_deletedRecords, deleted) < deleted &&
        (event.kind == EventKind::StepDone || event.kind == EventKind::FileRead))
        append(Mark::Kind::State, input, -1, Tone::Warn).isOutsideDeletion = true;
    for (const Repetition &repetition : input.moment.assessment().repetitions())
        markDuplicate(m_marks, m_handlings, repetition.cause, input.events);
}

Mark &MarkLog::append(Mark::Kind kind, const Input &input, int handling, Tone tone)
{
    Mark mark{.kind = kind, .event = input.index, .tone = tone, .handling = handling};
    if (handling >= 0) {
        Handling &own = m_handlings[handling];
        own.marks.append(int(m_marks.size()));
        own.lastEvent = input.index;
        mark.row = own.row;
        mark.client = own.client;
        mark.tryNo = own.tryNo;
    }
    return m_marks.emplace_back(mark);
}

Mark &MarkLog::appendForClient(Mark::Kind kind, const Input &input, Tone tone)
{
    const Event &event = input.event();
    Mark &mark = append(kind, input, -1, tone);
    mark.client = event.client;
    mark.tryNo = event.tryNo;
    mark.row = rowOrNone(event.request ? input.requests.rowOf(event.client, event.tryNo, event.request->rid)
                                       : input.requests.currentRow(event.client));
    return mark;
}

/// Starts an empty handling for a worker that has had no request yet.
int MarkLog::handlingOf(const Input &input)
{
    const Event &event = input.event();
    if (!m_handlingOfWorker.contains(event.worker)) {
        m_handlingOfWorker.insert(event.worker, int(m_handlings.size()));
        m_handlings.append({event.worker, event.relay, input.index, input.index});
    }
    return m_handlingOfWorker.value(event.worker);
}

int MarkLog::takeSend(const Event &event, bool isReply)
{
    const auto [first, last] = m_inFlight.equal_range({event.client, event.tryNo, event.request->rid, isReply});
    return first == last ? -1 : m_inFlight.extract(first).mapped();
}

void MarkLog::addReceipt(const Input &input)
{
    const Event &event = input.event();
    m_handlingOfWorker.remove(event.worker);
    const int handling = handlingOf(input);
    if (!event.request || event.client < 0) // A pass of the relay.
        return;
    Handling &own = m_handlings[handling];
    own.row = rowOrNone(input.requests.rowOf(event.client, event.tryNo, event.request->rid));
    own.client = event.client;
    own.tryNo = event.tryNo;
    own.owesReply = true;
    append(Mark::Kind::Arrive, input, handling).send = takeSend(event, false);
}

void MarkLog::addReply(const Input &input)
{
    const Event &event = input.event();
    const int send = takeSend(event, true);
    const int handling = send >= 0 ? m_marks[send].handling : handlingOf(input);
    const RequestAssessment request = input.moment.assessment().of(*event.request);
    const Verdict verdict = request.verdict();
    Tone tone = event.late ? Tone::Dim : Tone::Good;
    const bool isHarmful = verdict == Verdict::Duplicate || verdict == Verdict::ReusedId;
    if (event.lost || event.reply->kind == ReplyKind::Failed || (event.reply->acknowledges() && isHarmful)) {
        tone = Tone::Bad;
    } else if (!event.reply->acknowledges()) {
        tone = Tone::Warn;
    } else if (verdict == Verdict::Lost) {
        const bool mayStillCommit = event.reply->kind == ReplyKind::New;
        tone = mayStillCommit ? Tone::Warn : Tone::Bad;
        markMisleadingLookup(m_marks, request.causes.value(0), input.index);
    }
    m_handlings[handling].owesReply = false;
    Mark &mark = append(event.lost ? Mark::Kind::Lost : Mark::Kind::Arrive, input, handling, tone);
    mark.isReply = true;
    mark.send = send;
    mark.client = event.client;
}

void MarkLog::addMessageFault(const Input &input)
{
    const Event &event = input.event();
    appendForClient(Mark::Kind::ClientNote, input, Tone::Warn);
    const auto original = m_inFlight.find({event.client, event.tryNo, event.request->rid, event.reply.has_value()});
    if (event.kind == EventKind::MessageDoubled && original != m_inFlight.end())
        m_inFlight.insert(*original);
}

/// A worker's call creates the mark of its step, because the worker may die before it reports the step.
void MarkLog::addCall(const Input &input)
{
    const Event &event = input.event();
    const bool isDuplicate = !input.moment.assessment().repetitions().isEmpty();
    const bool hasFailed = event.kind == EventKind::ServiceEnded || (event.callAnswer && !event.callAnswer->error.isEmpty());
    const bool hasEffect = event.outside && event.kind == EventKind::CallAnswered;
    const Tone tone = isDuplicate || hasFailed ? Tone::Bad : hasEffect ? Tone::Good : Tone::Plain;
    if (event.kind != EventKind::CallAnswered || event.worker < 0) {
        Mark &mark = append(Mark::Kind::Service, input, -1, tone);
        const Assessment &assessment = input.moment.assessment();
        if (event.kind != EventKind::ServiceEnded) { // Reconciliation concerns one request.
            mark.row = assessment.changedRequests().value(0, Mark::everyRow);
        } else if (event.call) {
            const auto earlier = std::make_reverse_iterator(input.events.begin() + input.index);
            const auto call = std::ranges::find(earlier, input.events.rend(), EventKind::CallSent, &Event::kind);
            mark.row = call == input.events.rend() ? Mark::everyRow : assessment.indexOfWorker(call->worker);
        }
        return;
    }
    const int handling = handlingOf(input);
    Mark &mark = append(Mark::Kind::Step, input, handling);
    mark.step = stepOfEvent(event, input.moment.experiment());
    mark.inTransaction = m_handlings[handling].inTransaction;
    mark.effect = input.index;
    mark.effectTone = tone;
}

void MarkLog::addStep(const Input &input)
{
    const Event &event = input.event();
    const protocol::StepDone &facts = *event.facts;
    const Step step = stepOfEvent(event, input.moment.experiment());
    const int handling = handlingOf(input);
    Handling &own = m_handlings[handling];
    if (step == Step::PickMessage && facts.message)
        own.row = m_rowOfOutboxMessage.value(*facts.message, Mark::noRow);
    const bool wasInTransaction = std::exchange(own.inTransaction, facts.inTransaction);
    if (step != Step::Reply) {
        Mark *called = own.marks.isEmpty() ? nullptr : &m_marks[own.marks.constLast()];
        const bool hasMark = called && called->step == step && input.events[called->event].kind == EventKind::CallAnswered &&
                             input.events[called->event].step == event.step;
        Mark &mark = hasMark ? *called : append(Mark::Kind::Step, input, handling);
        mark.step = step;
        mark.completed = input.index;
        mark.inTransaction = wasInTransaction || facts.inTransaction;
        if (mark.finding == Mark::Finding::None) {
            mark.finding = findingOf(facts, step);
            const bool hasFailed = mark.finding == Mark::Finding::Failed || mark.finding == Mark::Finding::RolledBack;
            mark.tone = hasFailed ? Tone::Warn : mark.inTransaction && !callsService(step) ? Tone::Transaction : Tone::Plain;
        }
        const bool hadWriteLock = std::exchange(own.holdsWriteLock, facts.txn == protocol::TxnState::Write);
        if (own.holdsWriteLock && !hadWriteLock && mark.finding == Mark::Finding::None && input.moment.experiment().clients > 1)
            mark.finding = Mark::Finding::WriteLock;
        const bool isNewRecord = facts.record && facts.record != own.uncommittedRecord;
        own.uncommittedRows += facts.inTransaction && (facts.job || isNewRecord || (facts.message && !event.relay));
        if (isNewRecord || !facts.inTransaction)
            own.uncommittedRecord = facts.inTransaction ? facts.record : std::nullopt;
        if (!facts.inTransaction && facts.error.isEmpty() && !facts.rolledBack && (step == Step::Commit || writesFile(step)))
            addCommit(input, mark);
        else
            addRows(input);
    }
    if (const int rows = facts.inTransaction ? 0 : std::exchange(own.uncommittedRows, 0); rows > 0)
        append(Mark::Kind::State, input, handling, Tone::Warn).uncommittedRows = rows;
    const auto &request = input.events[own.firstEvent].request;
    if (own.owesReply && request && (step == Step::Reply || !facts.error.isEmpty())) {
        own.owesReply = false;
        append(Mark::Kind::Send, input, handling).isReply = true;
        m_inFlight.emplace(MessageKey{own.client, own.tryNo, request->rid, true}, int(m_marks.size()) - 1);
    }
}

void MarkLog::addCommit(const Input &input, Mark &mark)
{
    const Event &event = input.event();
    Handling &own = m_handlings[mark.handling];
    const protocol::StepDone &facts = *event.facts;
    const bool hasWritten = std::exchange(own.uncommittedRows, 0) > 0 || facts.job || facts.record || facts.message;
    if (!event.changes || event.changes->rows.isEmpty()) { // It wrote the same values, or the file could not be read yet.
        mark.effect = hasWritten ? input.index : -1;
        return;
    }
    const RequestAssessment request = input.moment.assessment().at(std::max(own.row, -1));
    const bool isStale = input.moment.assessment().hasJustOverwrittenValue();
    if (isStale)
        markStaleWrite(m_marks, own, input.index);
    mark.effect = input.index;
    if (addRows(input) || request.evidence.jobs > 1 || request.evidence.reusesKey || isStale)
        mark.effectTone = Tone::Bad;
    else if (commitSyncOf(event.facts->ops) == CommitSync::NotSynced)
        mark.effectTone = Tone::Warn;
    else
        mark.effectTone = tookEffectOnce(request.verdict()) ? Tone::Good : Tone::Plain;
}

/// Takes in the rows that appeared with the event. Returns whether one of them is a duplicate job.
bool MarkLog::addRows(const Input &input)
{
    const auto &changes = input.event().changes;
    if (!changes)
        return false;
    for (qsizetype i = 0; i < changes->rows.outboxAdded.size(); ++i) {
        const Origin origin = changes->outboxOrigins.value(i);
        if (const int row = input.requests.rowOf(origin.client, origin.tryNo, origin.rid); row >= 0)
            m_rowOfOutboxMessage.insert(changes->rows.outboxAdded[i].id, row);
    }
    return !input.moment.assessment().repetitions().isEmpty();
}

void MarkLog::addInterruptedStep(const Input &input)
{
    const Event &event = input.event();
    if (event.op < 0 || event.worker < 0)
        return;
    const int handling = handlingOf(input);
    Mark &mark = append(Mark::Kind::Step, input, handling, Tone::Warn);
    mark.step = stepOfEvent(event, input.moment.experiment());
    mark.finding = Mark::Finding::Interrupted;
    mark.inTransaction = m_handlings[handling].inTransaction;
    m_hasInterruptedStep = true;
}

void MarkLog::addDeath(const Input &input)
{
    const int handling = handlingOf(input);
    append(Mark::Kind::Death, input, handling, Tone::Bad);
    interrupt(input, handling);
    const Handling &own = m_handlings[handling];
    m_rowOfLastDeath = own.row;
    const bool isAnswered = own.row >= 0 && input.moment.clients().value(own.client).state == Moment::Client::State::Answered;
    if (isAnswered && input.event().kind == EventKind::Killed)
        append(Mark::Kind::NeverRetries, input, handling, Tone::Dim);
}

void MarkLog::addPowerCut(const Input &input)
{
    QList<int> handlings = m_handlingOfWorker.values();
    std::ranges::sort(handlings);
    for (const int handling : std::as_const(handlings))
        interrupt(input, handling);
    for (auto message = m_inFlight.begin(); message != m_inFlight.end();) {
        const Mark sent = m_marks[message->second];
        const bool isInstant = !input.moment.experiment().messages && input.events[sent.event].ms == 0;
        if (sent.isReply || !(isInstant || m_queued.contains(message->second))) { // Still in the network.
            ++message;
            continue;
        }
        m_marks.append({.kind = Mark::Kind::Lost,
                        .event = input.index,
                        .tone = Tone::Bad,
                        .row = sent.row,
                        .client = sent.client,
                        .tryNo = sent.tryNo,
                        .send = message->second});
        message = m_inFlight.erase(message);
    }
    const QList<Moment::Client> &clients = input.moment.clients();
    for (int client = 0; client < clients.size(); ++client) {
        if (clients[client].state != Moment::Client::State::Answered)
            continue;
        Mark &mark = append(Mark::Kind::NeverRetries, input, -1, Tone::Dim);
        mark.client = client;
        mark.row = rowOrNone(input.requests.currentRow(client));
    }
    append(Mark::Kind::PowerCut, input, -1, Tone::Bad);
    m_rowOfLastDeath = Mark::everyRow;
}

/// The handling's worker has died.
void MarkLog::interrupt(const Input &input, int handling)
{
    Handling &own = m_handlings[handling];
    if (!m_deathOfWorker.contains(own.worker))
        m_deathOfWorker.insert(own.worker, input.index);
    m_discardedRows += std::exchange(own.uncommittedRows, 0);
    if (std::exchange(own.owesReply, false))
        append(Mark::Kind::NoReply, input, handling, Tone::Bad).isReply = true;
}

void MarkLog::addState(const Input &input)
{
    const Event &event = input.event();
    const Experiment &experiment = input.moment.experiment();
    const bool hasDuplicate = addRows(input);
    const bool hasChanged = event.changes && !event.changes->rows.isEmpty();
    const bool isDamaged = input.moment.damage().any() || !event.intact;
    Tone tone = isDamaged || hasDuplicate ? Tone::Bad : Tone::Warn;
    if (event.kind == EventKind::RunStarted) {
        if (hasChanged || isDamaged || experiment.clients == 0)
            append(Mark::Kind::State, input, -1, isDamaged ? tone : Tone::Plain);
        return;
    }
    if (event.kind != EventKind::FileRead) {
        const bool clearsCache = (event.kind == EventKind::RecordsDeleted || event.kind == EventKind::RecordsPurged) &&
                                 event.outside && event.outside->rows.forgotten;
        const int owner = event.kind == EventKind::RecordsPurged && event.worker >= 0 ? handlingOf(input) : -1;
        if (hasChanged || !clearsCache) // A worker's memory concerns every request, not only the last one that it handled.
            append(Mark::Kind::State, input, -1, tone).handling = owner;
        if (clearsCache)
            append(Mark::Kind::Service, input, -1, Tone::Warn);
        return;
    }
    const int discarded = std::exchange(m_discardedRows, 0);
    const bool isRecovery = event.cut.has_value();
    const int restored = std::exchange(m_hasInterruptedStep, false) && !isDamaged ? restoredPages(event, experiment) : 0;
    if (!hasChanged && !isDamaged && !isRecovery && discarded == 0 && restored == 0)
        return;
    const bool losesRows = isRecovery && hasChanged && removesRows(event.changes->rows);
    if (losesRows || (discarded > 0 && input.moment.verdict() == Verdict::Lost))
        tone = Tone::Bad;
    else if (tone != Tone::Bad && (hasChanged || discarded == 0))
        tone = Tone::Plain;
    Mark &mark = append(Mark::Kind::State, input, -1, tone);
    mark.row = m_rowOfLastDeath;
    mark.restoredPages = restored;
    mark.uncommittedRows = hasChanged || isDamaged || isRecovery ? 0 : discarded;
}

} // namespace retrylab
