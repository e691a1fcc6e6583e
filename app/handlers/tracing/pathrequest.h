#pragma once

#include "handlers/sandbox/accessrefusal.h"

struct seccomp_notif;

namespace retrylab {

/// Logs each path of an intercepted SyscallKind::PathChange.
void notePathChange(RefusalLog &log, const ProgramSandbox &sandbox, const seccomp_notif &notification);

} // namespace retrylab
