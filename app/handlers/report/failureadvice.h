#pragma once

#include "handlers/checks/programreport.h"

namespace retrylab {

/// What the program printed in place of a reply, if it ran normally without a fault. Empty otherwise.
QString misspeltReply(const ProgramFailure &failure);
/// The output that acknowledged a lost job before its transaction was committed. Null if there is none.
const TraceEntry *earlyReplyOf(const ProgramFailure &failure);
/// Its line, or 0.
int lineOfEarlyReply(const ProgramFailure &failure);
/// Why “database is locked” came without a wait. Empty if it did not.
QString instantLockErrorAdvice(const QList<TraceEntry> &trace);
/// What to do about an error message of SQLite that does not explain itself. Empty for any other.
QString adviceForError(const QString &message);

} // namespace retrylab
