#pragma once

#include "narration/headline.h"
#include "simulation/search/levelgrid.h"

namespace retrylab {

/// Summarises the cells of the grid, or reports its progress while it is incomplete.
/// If both kinds of fault are unsafe and no level makes them alike, it leads with the one that the user has selected.
Headline headlineOf(const LevelGrid &grid, bool cutsPower);

} // namespace retrylab
