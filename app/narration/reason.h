#pragma once

#include "model/history/safeguards.h"

namespace retrylab {

class Moment;

/// What the one sentence under a headline says about a run.
struct RunReason
{
    enum class Kind {
        None,
        // The run tested nothing, or has no final result.
        EarlierRows,    ///< An earlier run left rows that may be duplicates.
        AlreadyDone,    ///< An earlier run left the record, so no attempt of this one did the work.
        FaultMissed,    ///< The chosen fault did not happen.
        NoFault,        ///< There was no fault, retry or race.
        NothingAtStake, ///< The power cut came before the first commit.
        PartlyTested,   ///< Random kills have hit only some of the kill points.
        MessageDelayed, ///< It can still arrive.
        OutboxNotEmpty, ///< The relay gave up.
        // Why there is a harm.
        Causes,
        TornJournal, ///< The power cut came before any write to the database file, which is corrupt nevertheless.
        TornWrites,
        // Why there is none.
        Reconciled,
        Restored, ///< An effect was missing until a later action.
        Expired,
        PayloadConflict,
        RetryRejected, ///< Its JSON was written differently.
        OtherScope,
        GaveUp,
        CommitRepeated, ///< The power cut undid a commit, and a retry made it again.
        WrittenBack,    ///< A commit that was not durable had reached the disk anyway.
        Durable,
        Prevented,
        // Only in traffic.
        AtRisk,
        RetriesWithoutCrash,
    };

    Kind kind = Kind::None;
    int request = -1;         ///< The one that it is about, by its number in the assessment. -1 for the whole run.
    QList<Cause> causes = {}; ///< For Kind::Causes. They are tested, and there is one for each kind, harm and effect.
    Safeguard::Kind safeguard = Safeguard::Kind::RolledBack; ///< For Kind::Prevented.
    bool operator==(const RunReason &) const = default;
};

/// The first that applies: why the run tested nothing, the tested cause of a harm, or what prevented a harm. The run must have
/// ended, or be traffic. `request` is a number in the assessment, or -1 for keyRequest(); the causes in traffic are those of all.
RunReason reasonOf(const Moment &now, int request = -1);
/// One sentence in the current language. After a power cut, it names the journal mode and the level. Empty for Kind::None.
QString reasonText(const RunReason &reason, const Moment &now);
/// The ID of the built-in lesson with the general rule, or an empty string.
QString lessonFor(const RunReason &reason, const Moment &now);

/// The request with the most notable state, preferably the first that a crash hit. -1 if none has been sent.
int keyRequest(const Moment &moment);

} // namespace retrylab
