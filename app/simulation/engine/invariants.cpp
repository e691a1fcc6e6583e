#include "simulation/engine/invariants.h"

#include "simulation/engine/clients.h"
#include "simulation/engine/statekey.h"
#include "simulation/engine/workers.h"
#include "support/base/assertions.h"

namespace retrylab {

void assertInvariants(const RunState &run)
{
    if (!areAssertionsFatal())
        return;
    const Experiment &experiment = run.log.experiment();
    int workers = 0, relays = 0, writers = 0;
    for (const int index : run.workers.alive()) {
        const WorkerState &worker = run.workers[index];
        ++(worker.isRelay ? relays : workers);
        writers += worker.txn == protocol::TxnState::Write ? 1 : 0;
        Q_ASSERT_X(!worker.isBusy() && !worker.isGone(), "Run", "transitions do not overlap");
        Q_ASSERT_X(!worker.isWaiting() || worker.attempt, "Run", "a waiting worker has a request");
        Q_ASSERT_X(worker.phase != WorkerState::Phase::Blocked || worker.lockDeadline >= 0, "Run", "a lock wait has a deadline");
    }
    Q_ASSERT_X(workers <= experiment.workers && relays <= experiment.relays, "Run", "the process limits hold");
    Q_ASSERT_X(writers <= 1, "Run", "SQLite has one writer at a time");
    for (int index = 0; index < run.clients.count(); ++index) {
        const ClientState &client = run.clients[index];
        Q_ASSERT_X(client.attemptsLeft >= 0 && client.attemptsLeft <= run.clients.attemptLimit(index), "Run",
                   "the attempt limit holds");
        Q_ASSERT_X(client.phase != ClientState::Phase::BackingOff || client.attemptsLeft > 0, "Run", "a backoff ends in a retry");
        Q_ASSERT_X(!client.hasTimer() || run.log.latest().clients()[index].tryNo == client.attemptNumber, "Run",
                   "the events describe the clients");
    }
}

} // namespace retrylab
