#pragma once

#include "handlers/files/observedrun.h"
#include "handlers/files/requestfile.h"

#include <vector>

namespace retrylab {

/// An equivalence class of crash states: snapshots that SQLite recovers to identical files. One stands for all in longer
/// histories.
struct CrashStateClass
{
    FolderState recovered;
    requestfile::Contents contents;
    std::vector<std::size_t> snapshots; ///< Indices into ObservedRun::snapshots(), ascending.
};

/// Groups the run's snapshots by their contents after SQLite's crash recovery. Uses `folder` as scratch space and erases it.
Result<std::vector<CrashStateClass>> classifyCrashStates(const ObservedRun &run, const QString &folder);

} // namespace retrylab
