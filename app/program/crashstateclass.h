#pragma once

#include "program/observedrun.h"
#include "program/requestfile.h"

#include <vector>

namespace retrylab {

constexpr Counts kNoRows{0, 0}, kOneEach{1, 1};

/// Where the program was, relative to its transactions, when it was killed.
enum class ProgramPhase {
    BeforeFirstWrite,
    InTransaction,
    Committing,  ///< Just before the operation that makes the COMMIT take effect.
    AfterCommit, ///< After a COMMIT, before the next write.
    Ended,
};

/// An equivalence class of crash states: snapshots that SQLite recovers to identical files, so one retry covers them all.
struct CrashStateClass
{
    FolderState recovered;
    requestfile::Contents contents;
    std::vector<std::size_t> snapshots; ///< Indices into ObservedRun::snapshots(), ascending.

    bool isConsistent() const { return contents.intact && (contents.counts == kNoRows || contents.counts == kOneEach); }
    ProgramPhase phaseAt(std::size_t snapshot) const;
};

/// Groups the run's snapshots by their contents after SQLite's crash recovery. Uses `folder` as scratch space and erases it.
Result<std::vector<CrashStateClass>> classifyCrashStates(const ObservedRun &run, const QString &folder);

} // namespace retrylab
