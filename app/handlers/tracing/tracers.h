#pragma once

#include "handlers/tracing/tracedcommand.h"

// The implementations of runTraced().
namespace retrylab {

Result<ProgramEnd> runUnderPythonRunner(const TracedCommand &command);
/// Uses seccomp user notification (seccomp_unotify(2)). Built only on Linux.
Result<ProgramEnd> runUnderSeccomp(const TracedCommand &command);

/// The error for a real disk error in the program. `cause` is the system's message.
Error diskErrorIn(const TracedCommand &command, bool isFull, const QString &cause);

} // namespace retrylab
