#pragma once

#include "course/puzzles/puzzle.h"

#include <QStringList>

namespace retrylab {

class WorkerPool;

struct PuzzleCheckOptions
{
    int randomPlays = 100;
    /// A tenth of this if equal states cannot be merged, because more runs rarely complete such a search.
    int maxSearchRuns = 10'000;
};

struct PuzzleReport
{
    QStringList problems = {}; ///< In the current language.
    int randomWins = 0;
    /// Every play with fewer decisions than this was tried, and none of them wins.
    int lowerBound = 0;
    std::optional<PuzzleState> shortest = {}; ///< A win that the search found, if it beats the stated solution or there is none.
};

/// Verifies a break task: the default moves must lose, and the stated solution must win with allowed moves only. Then it plays
/// randomly with a fixed seed, and searches for a shorter solution. It runs a local event loop, so it is not for the GUI thread.
PuzzleReport checkPuzzle(const Lesson &lesson, const Question &question, WorkerPool &pool,
                         const PuzzleCheckOptions &options = {});

} // namespace retrylab
