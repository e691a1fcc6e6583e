#pragma once

namespace retrylab {

/// What something done in a run has depended on, and what of that it has changed for others. Two things done one right after
/// the other come to the same in the other order if neither has changed what the other depends on.
struct Footprint
{
    enum Part {
        None = 0,
        Rows = 0x01,    ///< What is committed.
        Lock = 0x02,    ///< The file's one write lock.
        Readers = 0x04, ///< Whether somebody reads in a transaction: until then nobody can commit.
        Waits = 0x08,   ///< Who waits for a lock, and whether it is worth trying again.
        Outside = 0x10, ///< What the services have done.
        Hands = 0x20,   ///< Which workers are idle, and which are dead.
        Lanes = 0x40,   ///< How many workers there have been.
        Clock = 0x80,
        Messages = 0x100, ///< What is on its way, and what clients wait for; with Experiment::messages.
        All = 0x1ff,
    };
    using Parts = int; ///< Some of them, joined by |.

    Parts needs = All;
    Parts changes = All;

    bool commutesWith(const Footprint &other) const { return !(changes & other.needs) && !(other.changes & needs); }
};

} // namespace retrylab
