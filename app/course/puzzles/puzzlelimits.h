#pragma once

#include "course/puzzles/puzzle.h"

namespace retrylab {

/// One sentence for each rule that a break task depends on, in the current language. It counts the faults that are left.
QStringList puzzleLimits(const Puzzle &puzzle, const PuzzleState &state);

} // namespace retrylab
