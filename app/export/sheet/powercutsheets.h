#pragma once

#include "export/sheet/sheet.h"
#include "storage/durability/exploration.h"
#include "storage/durability/leveltable.h"
#include "storage/durability/workload.h"

namespace retrylab {

/// What SQLite asked of the disk, a row for each operation.
Sheet operationsSheet(const Trace &trace, const Workload &workload);
/// What a power cut can leave, a row for each kind of outcome.
Sheet outcomesSheet(const Trace &trace, const Exploration &found, const Workload &workload);
/// What each setting costs on the disk that holds the folder, and what it risks.
Sheet levelsSheet(const QList<LevelCell> &cells, const QString &folder);

} // namespace retrylab
