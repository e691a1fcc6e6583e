#pragma once

#include "handlers/tracing/tracedcommand.h"

// Questions about the SQL statements in a trace. Only the Python runner records them.

namespace retrylab {

inline const QString kInsertsJob = QStringLiteral(R"(INSERT\b[^(]*\bjobs\b)");

/// The last statement that begins with the pattern, in any case. Null if there is none.
const TraceEntry *lastStatement(const QList<TraceEntry> &trace, const QString &pattern);
/// 0 for null, or if the line is unknown.
int lineOfEntry(const TraceEntry *entry);
QList<TraceEntry> entriesAfter(QList<TraceEntry> trace, const TraceEntry &entry);
QList<TraceEntry> entriesBefore(QList<TraceEntry> trace, const TraceEntry &entry);
/// Whether a BEGIN is followed by neither COMMIT nor ROLLBACK.
bool endsInTransaction(const QList<TraceEntry> &trace);
/// Whether the program exited normally in a transaction that had written.
bool abandonsWrites(const ProgramEnd &end);

} // namespace retrylab
