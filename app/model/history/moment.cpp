#include "model/history/moment.h"

#include <algorithm>
#include <atomic>
#include <tuple>
#include <utility>

namespace retrylab {

Moment::Moment(Experiment experiment)
    : m_experiment(std::move(experiment)),
      m_wantsMail(m_experiment.design.sendsMail() || m_experiment.designOfTry(2).sendsMail()),
      m_wantsCharge(m_experiment.design.charges() || m_experiment.designOfTry(2).charges()),
      m_assessment(m_experiment), m_items(m_assessment.ledger().itemsPerRequest())
{
    static std::atomic<quint64> folds = 0;
    m_fold = ++folds;
}

WorkerStatus &Moment::worker(int number)
{
    while (m_workers.size() <= number)
        m_workers.append(WorkerStatus());
    return m_workers[number];
}

Moment::Client &Moment::client(int number)
{
    while (m_clients.size() <= number)
        m_clients.append(Client());
    return m_clients[number];
}

void Moment::apply(const Event &e)
{
    m_cutResults.before(e, *this);
    m_eventCount += e.times;
    if (e.kind == EventKind::WorkerStarted || e.kind == EventKind::RequestReceived) // A delayed request reopens the run.
        m_ended = false;
    if (e.files)
        m_files = *e.files;
    switch (e.kind) {
    case EventKind::RunStarted: {
        const quint64 fold = m_fold;
        *this = Moment(std::exchange(m_experiment, {}));
        m_fold = fold;
        m_eventCount = m_lastRemark = 1;
        m_files = e.files.value_or(DiskFiles());
        m_start = e;
        if (e.error)
            m_damage = {true, true};
        for (int i = 0; i < m_experiment.clients; ++i)
            client(i).request = m_experiment.requestOf(i);
        break;
    }
    case EventKind::RequestSent: {
        Client &c = client(e.client);
        c.request = *e.request;
        c.state = Client::State::Waiting;
        c.tryNo = e.tryNo;
        c.hasResult = c.hasResult && e.tryNo > 1;
        const Key key{e.request->scope, e.request->rid};
        if (e.wish)
            m_assessment.ledger().addAlias(key, {e.wish->scope, e.wish->rid});
        tally(key, [this](Tally &t) { t.sentAt = t.isSent() ? t.sentAt : m_eventCount; });
        m_onTheWay.append({e.client, e.tryNo, *e.request, false, {}});
        m_ended = false;
        m_totals.retries += e.tryNo > 1 ? 1 : 0;
        if (m_experiment.isTraffic())
            m_lostRows.onNextAttempt(e.client, e.wish.value_or(*e.request).rid);
        else if (e.tryNo > 1)
            m_lostRows.onRetry(e.client);
        if (m_kill)
            m_retried = true;
        break;
    }
    case EventKind::WorkerStarted:
        worker(e.worker).pid = e.pid;
        worker(e.worker).relay = e.relay;
        break;
    case EventKind::RequestReceived: {
        WorkerStatus &w = worker(e.worker);
        w.client = e.client;
        w.tryNo = e.tryNo;
        w.request = e.request.value_or(Request());
        w.done = QList<bool>(stepsOf(w).size(), false);
        w.failed = -1;
        w.found.reset();
        w.replied = false;
        if (!w.relay)
            arrived(e, false);
        break;
    }
    case EventKind::RequestQueued:
    case EventKind::RequestLost:
        m_totals.messageFaults += e.kind == EventKind::RequestLost;
        arrived(e, false);
        break;
    case EventKind::MessageHeld:
        if (const auto message = messageOf(e, e.reply.has_value()); message != m_onTheWay.end())
            message->isHeld = true;
        break;
    case EventKind::MessageDoubled:
        ++m_totals.messageFaults;
        if (const auto message = messageOf(e, e.reply.has_value()); message != m_onTheWay.end()) {
            const OnItsWay copy = *message;
            m_onTheWay.insert(message + 1, copy);
        }
        break;
    case EventKind::StepReached: {
        WorkerStatus &w = worker(e.worker);
        w.phase = WorkerStatus::Phase::AtStep;
        w.step = e.step;
        w.op = -1;
        break;
    }
    case EventKind::FileOpReached:
        worker(e.worker).phase = WorkerStatus::Phase::AtStep;
        worker(e.worker).op = e.op;
        worker(e.worker).nextOp = e.ops.value(0);
        applyFileOps(e.facts->ops, std::exchange(worker(e.worker).opsDone, e.facts->ops).size());
        break;
    case EventKind::StepBlocked:
        worker(e.worker).phase = WorkerStatus::Phase::Blocked;
        break;
    case EventKind::StepDone:
        applyStep(e);
        break;
    case EventKind::Replied: {
        const WorkerStatus by = arrived(e, true);
        WorkerStatus &w = worker(e.worker);
        if (!m_experiment.messages) { // Else it has gone on for long, or is dead.
            w.replied = !e.lost;
            if (!isStillAtWork(w))
                finish(w);
        } else if (w.client == e.client && w.tryNo == e.tryNo && w.request == *e.request) {
            w.replied = w.replied || !e.lost;
        }
        m_totals.messageFaults += e.lost;
        if (e.lost)
            break;
        tally({e.request->scope, e.request->rid}, [this, &e](Tally &t) {
            t.sentAt = t.isSent() || !e.reply->acknowledges() ? t.sentAt : m_eventCount;
            t.acknowledged = t.acknowledged || e.reply->acknowledges();
            t.toldToWait = t.toldToWait || e.reply->kind == ReplyKind::InProgress;
            t.expired = t.expired || e.reply->kind == ReplyKind::Expired;
        });
        if (!e.late) {
            client(e.client).reply = e.reply;
            client(e.client).by = by;
            client(e.client).hasResult |= e.reply->isFinal();
            if (e.reply->isFinal())
                client(e.client).state = Client::State::Answered;
        }
        break;
    }
    case EventKind::WorkFinished:
        finish(worker(e.worker));
        break;
    case EventKind::Killed:
        applyKill(e);
        break;
    case EventKind::WorkerEnded:
        applyDeath(e.worker);
        break;
    case EventKind::ServiceStarted:
        m_service = {e.pid, true};
        break;
    case EventKind::ServiceEnded:
        m_service.up = false;
        break;
    case EventKind::CallSent:
        worker(e.worker).call = e.call;
        break;
    case EventKind::CallAnswered:
        m_totals.failedCalls += e.callAnswer->error.isEmpty() ? 0 : 1;
        if (e.worker >= 0) // Else the lab itself had asked.
            worker(e.worker).call.reset();
        break;
    case EventKind::ClientTimedOut:
    case EventKind::ClientBacksOff:
        client(e.client).state = Client::State::BackingOff;
        break;
    case EventKind::ClientGaveUp:
        client(e.client).state = Client::State::GaveUp;
        break;
    case EventKind::TrafficStopped:
        m_trafficStop = e.byHand ? TrafficStop::ByUser : TrafficStop::Automatic;
        break;
    case EventKind::RunEnded:
        m_ended = true;
        m_intact = e.intact;
        break;
    case EventKind::Failed:
        m_error = e.error;
        m_errorAt = m_eventCount;
        if (e.worker >= 0) // It has no answer to give.
            m_onTheWay.removeIf([&e](const OnItsWay &one) { return one.isReply && one.by.pid == e.pid; });
        if (!m_start && e.error && (e.error->code == ErrorCode::Corrupt || e.error->code == ErrorCode::NotADatabase))
            m_damage = {true, true}; // It could not even be opened.
        break;
    case EventKind::FileRead:
        if (e.cut) {
            m_cut = e.cut;
            m_intact = e.intact;
            m_sync = {}; // Whatever survived is on disk.
            m_lastCommitOps.clear();
        }
        for (const FileOp &op : e.ops) {
            m_sync.apply(op, m_eventCount);
            m_totals.fsyncs += op.isSync() ? 1 : 0;
        }
        break;
    case EventKind::RecordsDeleted:
    case EventKind::RecordsPurged:
        applyFileOps(e.ops);
        break;
    case EventKind::FilesSeen:
    case EventKind::Refunded:
    case EventKind::ClockMoved:
    case EventKind::FileChanged:
    case EventKind::KillPointMissed:
        break;
    }
    if (m_experiment.isTraffic())
        m_lostRows.expireRolledBack(e.kind == EventKind::RunEnded);
    if (e.changes)
        applyChanges(*e.changes, e.kind, e.cut.has_value());
    if (e.outside)
        applyOutside(*e.outside, e.kind);
    if (e.kind == EventKind::RunStarted)
        attributeEarlierRows();
    if (e.kind != EventKind::FileChanged)
        m_ownCounts = m_counts;
    m_assessment.apply(e, *this, m_intact && !m_damage.any());
    if (m_assessment.haveRowMarksChanged())
        m_lastRemark = m_eventCount;
    if (e.kind == EventKind::FileRead && m_kill && !m_kill->counts) {
        m_kill->counts = m_counts;
        m_kill->mails = m_mails.size();
        m_kill->charges = chargeCount();
        m_kill->judgement = m_assessment.judgement();
    }
    m_cutResults.after(e, *this);
}

void Moment::applyFileOps(const QList<FileOp> &ops, qsizetype from)
{
    for (qsizetype i = from; i < ops.size(); ++i) {
        m_sync.apply(ops[i], m_eventCount);
        m_totals.fsyncs += ops[i].isSync() ? 1 : 0;
    }
    if (std::ranges::any_of(ops, [](const FileOp &op) { return writesPages(op) || op.isSync(); }))
        m_lastCommitOps = ops;
}

void Moment::dropUncommitted(int number, bool isRolledBack)
{
    WorkerStatus &w = worker(number);
    const auto drop = [&](auto &rows) {
        for (const auto &row : std::exchange(rows, {})) {
            if (isRolledBack)
                m_lostRows.add(row, {number, w.pid, w.client, w.tryNo, w.request.scope, w.request.rid}, false);
        }
    };
    drop(w.ghostJobs);
    drop(w.ghostRecords);
    drop(w.ghostMessages);
}

void Moment::applyDeath(int number)
{
    dropUncommitted(number, true);
    WorkerStatus &w = worker(number);
    w.phase = WorkerStatus::Phase::Dead;
    w.inTransaction = false;
    w.txn = protocol::TxnState::None;
    w.call.reset();
}

QList<Moment::OnItsWay>::iterator Moment::messageOf(const Event &e, bool isReply)
{
    return std::find_if(m_onTheWay.begin(), m_onTheWay.end(), [&](const OnItsWay &one) {
        return one.isReply == isReply && one.client == e.client && one.tryNo == e.tryNo && one.request == *e.request;
    });
}

/// It is not on its way any more. Who has sent it.
WorkerStatus Moment::arrived(const Event &e, bool isReply)
{
    const auto message = messageOf(e, isReply);
    if (message == m_onTheWay.end())
        return isReply ? worker(e.worker) : WorkerStatus();
    const WorkerStatus by = message->by;
    m_onTheWay.erase(message);
    return by;
}

/// It has said its answer, and more steps follow.
bool Moment::isStillAtWork(const WorkerStatus &w) const
{
    const qsizetype reply = stepsOf(w).indexOf(Step::Reply);
    return w.done.value(reply) && reply + 1 < w.done.size();
}

void Moment::finish(WorkerStatus &w)
{
    w.phase = WorkerStatus::Phase::Idle;
    w.step = int(w.done.size());
}

void Moment::applyStep(const Event &e)
{
    WorkerStatus &w = worker(e.worker);
    w.phase = WorkerStatus::Phase::AtStep;
    w.op = -1;
    applyFileOps(e.facts->ops, std::exchange(w.opsDone, {}).size());
    // The relay's round ends with its last step, and with an empty outbox; it has nobody to answer.
    if (w.relay && (e.step + 1 == w.done.size() || !e.facts->error.isEmpty() || (stepsOf(w).value(e.step) == Step::PickMessage && !e.facts->message)))
        w.phase = WorkerStatus::Phase::Idle;
    if (e.step < w.done.size())
        w.done[e.step] = e.facts->error.isEmpty() && !e.facts->rolledBack;
    if (!e.facts->error.isEmpty())
        w.failed = e.step;
    if (stepsOf(w).value(e.step) == Step::Remember)
        w.remembered.append(w.request.rid);
    if (e.facts->found)
        w.found = e.facts->found;
    m_stepOps.resize(m_experiment.design.steps.size());
    if (!w.relay && m_experiment.designOfTry(w.tryNo) == m_experiment.design && !e.facts->ops.isEmpty() && e.step >= 0
        && e.step < m_stepOps.size()) {
        QList<FileOp> &known = m_stepOps[e.step];
        if (w.tryNo == 1 || known.isEmpty())
            known = e.facts->ops;
    }
    w.inTransaction = e.facts->inTransaction;
    w.txn = e.facts->txn;
    const Request &request = w.request;
    if (!w.relay && e.facts->called && !e.facts->called->error.isEmpty())
        tally({request.scope, request.rid}, [](Tally &t) { t.callFailed = true; });
    if (e.facts->inTransaction) {
        const Design &design = m_experiment.designOfTry(w.tryNo);
        if (e.facts->job) {
            w.ghostJobs.append({*e.facts->job, design.jobPayload(request.payload, design.itemOf(e.step))});
            if (usesJobKey(stepsOf(w).value(e.step)))
                std::tie(w.ghostJobs.last().scope, w.ghostJobs.last().rid) = std::tie(request.scope, request.rid);
        }
        if (e.facts->record) { // Perhaps the one that this transaction has reserved, now with its result.
            w.ghostRecords.removeIf([&e](const RecordRow &row) { return row.rowid == *e.facts->record; });
            w.ghostRecords.append({*e.facts->record, request.scope, request.rid, request.payload,
                                   e.facts->recordResult, m_experiment.labSeconds});
        }
        if (e.facts->message && stepsOf(w).value(e.step) == Step::InsertOutbox)
            w.ghostMessages.append({*e.facts->message, request.scope, request.payload, {}});
    } else {
        dropUncommitted(e.worker, e.facts->rolledBack);
    }
    const bool hasAnswered = w.done.value(stepsOf(w).indexOf(Step::Reply));
    if (!w.relay && (stepsOf(w).value(e.step) == Step::Reply || (!e.facts->error.isEmpty() && !hasAnswered))) {
        m_onTheWay.append({w.client, w.tryNo, w.request, true, w});
        if (m_experiment.messages && !isStillAtWork(w))
            finish(w);
    }
}

void Moment::applyKill(const Event &e)
{
    WorkerStatus &w = worker(e.worker);
    const auto &steps = stepsOf(w);
    const auto did = [&](Step wanted) { return hasDone(w, [wanted](Step step) { return step == wanted; }); };
    const auto wrote = [&](StepTarget target) { return hasDone(w, [target](Step step) { return writesTo(step, target); }); };
    m_kill = Kill{};
    m_kill->worker = e.worker;
    m_kill->client = w.client;
    m_kill->tryNo = w.tryNo;
    m_kill->step = e.step;
    m_kill->op = e.op;
    m_kill->relay = w.relay;
    m_kill->pid = e.pid;
    m_kill->byHand = e.byHand;
    m_kill->powerCut = e.powerCut;
    m_kill->replied = w.replied;
    m_kill->replyLost = did(Step::Reply) && !w.replied;
    m_kill->inTransaction = w.inTransaction;
    m_kill->mailSent = wrote(StepTarget::Email);
    m_kill->charged = wrote(StepTarget::Payments);
    m_kill->numberKept = wrote(StepTarget::Cache);
    m_kill->hadWritten = hasDone(w, writesFile) || hasDone(w, hasExternalEffect);
    for (qsizetype i = std::max(0, e.step); i < steps.size() && !m_kill->externalEffectAhead; ++i) {
        if (!w.done.value(i) && hasExternalEffect(steps[i]))
            m_kill->externalEffectAhead = steps[i];
    }
    const auto groups = w.relay ? m_experiment.design.relayGroups() : m_experiment.designOfTry(w.tryNo).commitGroups();
    for (const CommitGroup &group : groups) {
        if (std::ranges::none_of(steps.mid(group.first, group.last + 1 - group.first), writesFile))
            continue;
        if (w.done.value(group.last))
            m_kill->hadCommitted = true;
        else if (group.first >= e.step)
            m_kill->commitsAhead = true;
    }
    const Fault &fault = m_experiment.fault;
    if (fault.stepFor(w.relay) == e.step && (w.relay || fault.place.fileOp().value_or(-1) == e.op))
        ++(w.relay ? m_totals.killsAtRelayKillPoint : m_totals.killsAtKillPoint);
    if (fault.place.isAnywhere() && e.tryNo > 0 && e.step >= 0 && (w.relay || w.found != true) && (w.relay || steps == m_experiment.design.steps))
        m_totals.killPointsHit.insert({w.relay, e.step});
    m_retried = false;
    applyDeath(e.worker);
    m_totals.kills += e.powerCut ? 0 : 1;
    if (!e.powerCut)
        return;
    m_ended = false; // Traffic can lose its power after it has stopped.
    for (int other = 0; other < m_workers.size(); ++other)
        applyDeath(other);
    if (!m_experiment.messages) // Otherwise the queued requests have already arrived.
        m_onTheWay.removeIf([](const OnItsWay &message) { return !message.isReply; });
}

std::optional<Moment::Key> Moment::keyOf(const Origin &origin)
{
    return origin.hasKey() ? std::optional(Key{origin.scope, origin.rid}) : std::nullopt;
}

qint64 Moment::chargeCount() const
{
    return std::count_if(m_charges.cbegin(), m_charges.cend(), [](const Charge &charge) { return !charge.row.refunded; });
}

QList<OutboxRow> Moment::unsent() const
{
    QList<OutboxRow> rows;
    for (const Message &message : m_outbox) {
        if (!message.row.sentAt)
            rows.append(message.row);
    }
    return rows;
}

/// -1: it is not among those that are carried.
qsizetype Moment::indexOfJob(qint64 id) const
{
    const auto at = std::lower_bound(m_jobs.cbegin(), m_jobs.cend(), id,
                                     [](const Job &job, qint64 key) { return job.row.id < key; });
    return at != m_jobs.cend() && at->row.id == id ? at - m_jobs.cbegin() : -1;
}

const Moment::Record *Moment::recordOf(const Request &request) const
{
    const auto record = std::find_if(m_records.cbegin(), m_records.cend(), [&request](const Record &one) {
        return one.row.scope == request.scope && one.row.rid == request.rid;
    });
    return record == m_records.cend() ? nullptr : &*record;
}

} // namespace retrylab
