#pragma once

#include "program/tracedcommand.h"

#include <array>

namespace retrylab {

/// The result of two concurrent runs under a cooperative scheduler, which lets only one proceed at a time.
struct ProgramRace
{
    std::array<Result<ProgramEnd>, 2> ends;
    bool wasPreempted = false; ///< The first run reached the chosen lock request and was paused.
};

/// Preempts the first run before lock request number `lock` (from 0) and runs the second. A run that sleeps waiting for the
/// other's lock yields until the other exits or waits too. The sleep itself is skipped.
ProgramRace race(TracedCommand first, TracedCommand second, int lock);

} // namespace retrylab
