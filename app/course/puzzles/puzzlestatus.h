#pragma once

#include "course/puzzles/puzzle.h"
#include "narration/headline.h"

// How a play of a break task is going, in the current language.
namespace retrylab {

/// `recording` is that of the state. A win that follows the solution gets no credit.
Headline puzzleHeadline(const Question &question, const PuzzleState &state, const Recording &recording, bool followsSolution);
/// The value that the goal is about, and the number of decisions.
QStringList puzzleProgress(const Question &question, const PuzzleState &state);

} // namespace retrylab
