#pragma once

#include "program/tracedcommand.h"

#include <array>

namespace retrylab {

/// Two runs of a program at the same time, of which only one goes on at a time.
struct ProgramRace
{
    std::array<Result<ProgramEnd>, 2> ends;
    bool wasHeld = false; ///< The first came to its lock, and was held there.
};

/// The first is held before it asks for a lock the n-th time, from 0, while the second runs on. Who has to wait for the
/// other's lock, waits until the other has ended or waits too; no time passes for it.
ProgramRace race(TracedCommand first, TracedCommand second, int lock);

} // namespace retrylab
