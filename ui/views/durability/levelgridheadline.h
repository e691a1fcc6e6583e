#pragma once

#include "narration/headline.h"
#include "simulation/search/levelgrid.h"

namespace retrylab {

/// Summarises the cells of the grid, or reports its progress while it is incomplete.
Headline headlineOf(const LevelGrid &grid);

} // namespace retrylab
