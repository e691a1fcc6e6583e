#pragma once

#include "export/sheet/sheet.h"
#include "model/history/trafficscore.h"

namespace retrylab {

/// One row for each traffic run.
Sheet scoreboardSheet(const QList<TrafficSummary> &rows);

} // namespace retrylab
