#pragma once

#include "model/events/event.h"

// Descriptions of single events, in the current language.
namespace retrylab {

/// "2 (PID 4711)": the number of a worker's lane in the timeline, and its process ID unless the run is masked.
QString workerLabel(int worker, qint64 pid);
/// One sentence for a tooltip, a list or a screen reader.
QString describe(const Event &event, const Experiment &experiment);
/// What SQLite did to the files when it first read them after a kill.
QString describeRepairs(const QList<FileOp> &ops);
/// "jobs 1, records 2", or which table is unreadable.
QString rowsLeftText(const Counts &counts, const Damage &damage = {});

} // namespace retrylab
