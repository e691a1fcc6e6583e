#pragma once

#include "history/trafficscore.h"
#include "sheet/sheet.h"

namespace retrylab {

/// One row for each traffic run.
Sheet scoreboardSheet(const QList<ScoreRow> &rows);

} // namespace retrylab
