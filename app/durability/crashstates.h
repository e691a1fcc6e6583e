#pragma once

#include "durability/story.h"

#include <functional>
#include <optional>

namespace retrylab {

/// One of the disk states from which SQLite recovers the same rows.
struct CrashState
{
    std::optional<Tables> rows; ///< Nothing if the database is corrupt.
    DiskState files;            ///< Before recovery.
    Story story;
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
CrashStates findCrashStates(const Trace &trace, const std::function<bool(const Tables &)> &isAuthentic);

} // namespace retrylab
