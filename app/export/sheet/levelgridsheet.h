#pragma once

#include "export/sheet/sheet.h"

namespace retrylab {

struct LevelGrid;

/// The grid's CSV and JSON fields: a row for each fault, and a column for each kill point.
Sheet levelGridSheet(const LevelGrid &grid);

} // namespace retrylab
