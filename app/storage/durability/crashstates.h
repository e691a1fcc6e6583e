#pragma once

#include "storage/durability/story.h"

#include <functional>
#include <optional>

namespace retrylab {

/// One of the disk states from which SQLite recovers the same rows.
struct CrashState
{
    std::optional<Tables> rows; ///< Nothing if the database is corrupt.
    DiskState files;            ///< Before recovery.
    std::optional<Story> story; ///< Nothing for a state that did not come from the trace.
};

struct CrashStates
{
    QList<CrashState> groups; ///< Never empty. All corrupt states form one group.
    int examined = 0;         ///< Distinct disk states.
    bool isExhaustive = false;
};

/// Lets SQLite recover the disk states that a power cut at the end of the trace can leave, and groups them by their rows. If
/// there are too many, it samples them, starting with the simplest.
///
/// PRAGMA integrity_check cannot detect a torn value, so rows for which isAuthentic is false also count as corrupt.
/// `synced` is the state in which nothing unsynced survived. It is always examined, even if the trace is too short to allow it.
CrashStates findCrashStates(const Trace &trace, const std::function<bool(const Tables &)> &isAuthentic,
                            const std::optional<DiskState> &synced = {});

} // namespace retrylab
