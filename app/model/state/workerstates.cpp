#include "model/state/workerstates.h"

#include <utility>

namespace retrylab {

namespace {

void beginAttempt(WorkerStatus &worker, const Event &event, const Experiment &experiment)
{
    worker.client = event.client;
    worker.tryNo = event.tryNo;
    worker.request = *event.request;
    worker.done = QList<bool>(worker.steps(experiment).size(), false);
    worker.failed = -1;
    worker.found.reset();
    worker.replied = false;
    worker.hasMadeExternalEffect = false;
}

void endAttempt(WorkerStatus &worker)
{
    worker.phase = WorkerStatus::Phase::Idle;
    worker.step = int(worker.done.size());
}

void endAttemptUnlessStepsFollow(WorkerStatus &worker, const Experiment &experiment)
{
    const qsizetype reply = worker.steps(experiment).indexOf(Step::Reply);
    if (!worker.done.value(reply) || reply + 1 >= worker.done.size())
        endAttempt(worker);
}

void reachStep(WorkerStatus &worker, const Event &event)
{
    worker.phase = WorkerStatus::Phase::AtStep;
    worker.step = event.step;
    worker.op = -1;
}

void reachFileOp(WorkerStatus &worker, const Event &event)
{
    worker.phase = WorkerStatus::Phase::AtStep;
    worker.op = event.op;
    worker.nextOp = event.ops.value(0);
    worker.opsDone = event.facts->ops;
}

void completeStep(WorkerStatus &worker, const Event &event, const Experiment &experiment)
{
    const protocol::StepDone &facts = *event.facts;
    const Step step = worker.steps(experiment).value(event.step);
    const bool hasFailed = !facts.error.isEmpty();
    // A relay sends no reply, so its pass ends with a step.
    const bool endsPass = event.step + 1 == worker.done.size() || hasFailed || (step == Step::PickMessage && !facts.message);
    worker.phase = worker.relay && endsPass ? WorkerStatus::Phase::Idle : WorkerStatus::Phase::AtStep;
    worker.op = -1;
    worker.opsDone.clear();
    worker.inTransaction = facts.inTransaction;
    worker.txn = facts.txn;
    if (event.step < worker.done.size())
        worker.done[event.step] = !hasFailed && !facts.rolledBack;
    if (hasFailed)
        worker.failed = event.step;
    if (step == Step::Remember)
        worker.remembered.append(worker.request.rid);
    if (facts.called && !hasFailed && !facts.called->known && targetOf(step) != StepTarget::Cache)
        worker.hasMadeExternalEffect = true;
    if (facts.found)
        worker.found = facts.found;
}

void addUncommittedRows(WorkerStatus &worker, const Event &event, const Experiment &experiment)
{
    const protocol::StepDone &facts = *event.facts;
    const Step step = worker.steps(experiment).value(event.step);
    const Request &request = worker.request;
    if (facts.job) {
        const Design &design = experiment.designOfTry(worker.tryNo);
        const QString payload = design.jobPayload(request.payload, design.itemOf(event.step));
        worker.ghostJobs << (usesJobKey(step) ? JobRow{*facts.job, payload, request.scope, request.rid}
                                              : JobRow{*facts.job, payload});
    }
    if (facts.record) { // It may complete a record that this transaction has reserved.
        worker.ghostRecords.removeIf([&facts](const RecordRow &row) { return row.rowid == *facts.record; });
        worker.ghostRecords.append(
            {*facts.record, request.scope, request.rid, request.payload, facts.recordResult, experiment.labSeconds});
    }
    if (facts.message && step == Step::InsertOutbox)
        worker.ghostMessages.append({*facts.message, request.scope, request.payload, {}});
}

/// A worker replies at its reply step, or when an earlier step fails.
void sendReplyIfDue(WorkerStatus &worker, const Event &event, const Experiment &experiment, NetworkState &network)
{
    const QList<Step> &steps = worker.steps(experiment);
    const bool failsBeforeReply = !event.facts->error.isEmpty() && !worker.done.value(steps.indexOf(Step::Reply));
    if (worker.relay || (steps.value(event.step) != Step::Reply && !failsBeforeReply))
        return;
    network.sendReply(worker);
    if (experiment.messages)
        endAttemptUnlessStepsFollow(worker, experiment);
}

void noteDelivery(WorkerStatus &worker, const Event &event, const Experiment &experiment)
{
    if (!experiment.messages) { // Otherwise the worker has not waited, and may be dead or busy with another attempt.
        worker.replied = !event.lost;
        endAttemptUnlessStepsFollow(worker, experiment);
    } else if (worker.client == event.client && worker.tryNo == event.tryNo && worker.request == *event.request) {
        worker.replied |= !event.lost;
    }
}

} // namespace

void WorkerStates::apply(const Event &event, const Experiment &experiment, NetworkState &network, LostRows &lost)
{
    const int number = event.worker;
    if (number < 0)
        return;
    switch (event.kind) {
    case EventKind::WorkerStarted:
        worker(number).pid = event.pid;
        worker(number).relay = event.relay;
        break;
    case EventKind::RequestReceived: beginAttempt(worker(number), event, experiment); break;
    case EventKind::StepReached: reachStep(worker(number), event); break;
    case EventKind::FileOpReached: reachFileOp(worker(number), event); break;
    case EventKind::StepBlocked: worker(number).phase = WorkerStatus::Phase::Blocked; break;
    case EventKind::CallSent: worker(number).call = event.call; break;
    case EventKind::CallAnswered: worker(number).call.reset(); break;
    case EventKind::StepDone:
        completeStep(worker(number), event, experiment);
        if (event.facts->inTransaction)
            addUncommittedRows(worker(number), event, experiment);
        else
            endTransaction(number, event.facts->rolledBack, lost);
        sendReplyIfDue(worker(number), event, experiment, network);
        break;
    case EventKind::Replied: noteDelivery(worker(number), event, experiment); break;
    case EventKind::RecordsPurged: worker(number).remembered.clear(); break;
    case EventKind::WorkFinished: endAttempt(worker(number)); break;
    case EventKind::WorkerEnded: endProcess(number, lost); break;
    case EventKind::Failed:
        if (event.error && event.error->isMachineProblem()) // The run is aborted, and its workers are killed.
            endProcess(number, lost);
        break;
    case EventKind::Killed:
        endProcess(number, lost);
        for (int other = 0; event.powerCut && other < m_workers.size(); ++other)
            endProcess(other, lost);
        break;
    default: break;
    }
}

const WorkerStatus &WorkerStates::at(int number) const
{
    static const WorkerStatus none;
    return number >= 0 && number < m_workers.size() ? m_workers[number] : none;
}

WorkerStatus &WorkerStates::worker(int number)
{
    if (number >= m_workers.size())
        m_workers.resize(number + 1);
    return m_workers[number];
}

void WorkerStates::endTransaction(int number, bool isRolledBack, LostRows &lost)
{
    WorkerStatus &own = worker(number);
    const auto drop = [&](auto &rows) {
        for (const auto &row : std::exchange(rows, {})) {
            if (isRolledBack)
                lost.add(row, own.origin(number), false);
        }
    };
    drop(own.ghostJobs);
    drop(own.ghostRecords);
    drop(own.ghostMessages);
}

void WorkerStates::endProcess(int number, LostRows &lost)
{
    endTransaction(number, true, lost);
    WorkerStatus &own = worker(number);
    own.phase = WorkerStatus::Phase::Dead;
    own.inTransaction = false;
    own.txn = protocol::TxnState::None;
    own.call.reset();
}

} // namespace retrylab
