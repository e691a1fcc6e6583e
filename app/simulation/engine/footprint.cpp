#include "simulation/engine/footprint.h"

namespace retrylab {

using protocol::TxnState;

namespace {

Footprint databaseFootprint(Step step, TxnState before, TxnState after)
{
    using Part = Footprint;
    Footprint footprint{Part::None, Part::None};
    if (after < before) {
        footprint.update(Part::Readers);
        if (before == TxnState::Write)
            footprint.update(Part::Rows | Part::Lock);
    } else if (after > before) {
        footprint.reads |= Part::Waits | (after == TxnState::Write ? Part::Lock : Part::Rows);
        footprint.writes |= Part::Readers | (after == TxnState::Write ? Part::Lock : Part::None);
        if (before == TxnState::Read) // Its snapshot may be stale.
            footprint.reads |= Part::Rows;
    } else if (before == TxnState::None) {
        footprint.reads |= Part::Rows | Part::Waits; // A writer waiting to commit blocks new readers.
        if (!isRead(step)) {
            footprint.reads |= Part::Lock | Part::Readers;
            footprint.writes |= Part::Rows;
        }
    } // Otherwise the step is isolated inside its transaction.
    return footprint;
}

} // namespace

Footprint FootprintContext::ofStep(const WorkerState &worker, const protocol::StepDone &done) const
{
    using Part = Footprint;
    const Step step = worker.steps(experiment)[done.step];
    if (!done.error.isEmpty() || done.rolledBack || (worker.hasUnreadFile && usesFile(step)))
        return {};
    if (!worker.isRelay && worker.design(experiment).worksAfterReply()) // Any step may be the last one.
        return {};
    Footprint footprint{Part::None, Part::None};
    if (step == Step::Reply) {
        if (hasQueuedRequest) // The worker takes the next request at once.
            return {};
        footprint.reads |= Part::Clock; // A refused client backs off.
        footprint.writes |= Part::IdleWorkers;
        if (experiment.messages)
            footprint.update(Part::Messages);
    } else if (callsService(step)) {
        footprint.update(Part::Outside);
    } else if (usesFile(step) && step != Step::BeginDeferred) { // BEGIN DEFERRED takes no lock yet.
        footprint = databaseFootprint(step, worker.txn, done.txn);
    }
    if (done.txn < worker.txn || worker.lockDeadline >= 0) {
        footprint.reads |= Part::Waits;
        if (worker.lockDeadline >= 0 || hasBlockedWorker) // Its own wait ends, or the others try again.
            footprint.writes |= Part::Waits;
    }
    if (footprint.writes & Part::Rows && !experiment.design.relay.isEmpty())
        footprint.update(Part::WorkerCount); // The relay may start.
    return footprint;
}

Footprint FootprintContext::ofKill(const WorkerState &worker) const
{
    using Part = Footprint;
    if (worker.lockDeadline >= 0 || hasQueuedRequest)
        return {};
    Footprint footprint{Part::Clock | Part::Waits, Part::IdleWorkers};
    if (experiment.messages) // Its client may now time out.
        footprint.update(Part::Messages | Part::Clock);
    if (hasBlockedWorker)
        footprint.writes |= Part::Waits;
    if (worker.txn != TxnState::None)
        footprint.writes |= Part::Lock | Part::Readers;
    if (worker.isRelay) { // It is replaced.
        footprint.reads |= Part::Rows;
        footprint.update(Part::WorkerCount);
    }
    return footprint;
}

Footprint FootprintContext::ofMessageOrTimer(const Choice &choice) const
{
    using Part = Footprint;
    if (experiment.keepSeconds || hasQueuedRequest)
        return {};
    // A request that reaches the server goes to an idle worker or to a new one, which opens the file.
    if (!experiment.messages && choice.kind == Choice::Kind::Client)
        return {Part::IdleWorkers | Part::WorkerCount | Part::Waits | Part::Clock, Part::WorkerCount | Part::Clock};
    if (!experiment.messages)
        return {};
    Footprint footprint{Part::Messages | Part::IdleWorkers | Part::Clock, Part::Messages | Part::Clock};
    if (choice.kind == Choice::Kind::Arrival && !choice.ofReply) {
        footprint.reads |= Part::Waits;
        footprint.update(Part::WorkerCount | Part::IdleWorkers);
    }
    return footprint;
}

} // namespace retrylab
