#pragma once

#include "program/observedrun.h"
#include "program/requestfile.h"

#include <vector>

namespace retrylab {

constexpr Counts kNothing{0, 0}, kOnce{1, 1};

/// How far the program was when it was killed.
enum class ProgramPhase {
    Untouched,  ///< It had changed nothing,
    Midway,     ///< was in the middle of a transaction,
    Committing, ///< about to do what makes its COMMIT count,
    Between,    ///< had committed, and begun nothing new,
    Ended,
};

/// Moments of a run whose files are the same to SQLite, and so to any program.
struct CrashStateClass
{
    FolderState recovered;
    requestfile::Contents contents;
    std::vector<std::size_t> moments; ///< Ascending.

    bool isWhole() const { return contents.intact && (contents.counts == kNothing || contents.counts == kOnce); }
    ProgramPhase phaseAt(std::size_t moment) const;
};

/// By what SQLite makes of them; it does so in this folder, of which nothing else is left.
Result<std::vector<CrashStateClass>> classifyCrashStates(const ObservedRun &run, const QString &folder);

} // namespace retrylab
