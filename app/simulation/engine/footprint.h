#pragma once

#include "simulation/engine/workerstate.h"

namespace retrylab {

/// The read and write sets of a transition, for partial-order reduction. Two consecutive transitions commute if neither
/// writes what the other reads. The default footprint conflicts with everything.
struct Footprint
{
    enum Part {
        None = 0,
        Rows = 0x01,        ///< Committed rows.
        Lock = 0x02,        ///< The database's write lock.
        Readers = 0x04,     ///< Open read transactions, which block a commit.
        Waits = 0x08,       ///< Which workers wait for a lock, and whether they may try again.
        Outside = 0x10,     ///< The state of the external services.
        IdleWorkers = 0x20, ///< Which workers are idle or dead.
        WorkerCount = 0x40, ///< How many workers have been started.
        Clock = 0x80,
        Messages = 0x100, ///< Messages in flight and the clients waiting for them; only with Experiment::messages.
        All = 0x1ff,
    };
    using Parts = int; ///< A bitwise OR of Part.

    Parts reads = All;
    Parts writes = All;

    void update(Parts parts)
    {
        reads |= parts;
        writes |= parts;
    }
    bool commutesWith(const Footprint &other) const { return !(writes & other.reads) && !(other.writes & reads); }
};

/// The shared state that determines the footprint of the next transition.
struct FootprintContext
{
    const Experiment &experiment;
    bool hasQueuedRequest = false;
    bool hasBlockedWorker = false;

    /// The worker's state is the one before the step.
    Footprint ofStep(const WorkerState &worker, const protocol::StepDone &done) const;
    Footprint ofKill(const WorkerState &worker) const;
    /// Of a message fault, a delivery or a timer.
    Footprint ofMessageOrTimer(const Choice &choice) const;
};

} // namespace retrylab
