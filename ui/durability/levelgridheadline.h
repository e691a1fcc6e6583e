#pragma once

#include "checker/levelgrid.h"
#include "narration/headline.h"

namespace retrylab {

/// Summarises the cells of the grid, or reports its progress while it is incomplete.
Headline headlineOf(const LevelGrid &grid);

} // namespace retrylab
