#pragma once

#include "handlers/files/observedrun.h"
#include "storage/durability/trace.h"

namespace retrylab {

/// Converts a run into the ordered writes and syncs that the power-cut model explores. The trace's only commit is the reply,
/// which was complete after `replyEnd` bytes of output and promised the rows in `end`. Without `replyEnd` there is no commit.
/// Deletions count as durable at once: by default SQLite does not fsync the directory after deleting a journal, and that is not
/// the program's fault. `callOfOperation` receives the index of the intercepted call behind each operation.
Trace diskTraceOf(const ObservedRun &run, std::optional<qsizetype> replyEnd, const Counts &end,
                  QList<int> *callOfOperation = nullptr);

/// The same trace without the assumption that deletions are durable at once.
Trace withUnsafeDeletions(const Trace &trace);

} // namespace retrylab
