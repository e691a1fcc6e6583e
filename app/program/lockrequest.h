#pragma once

#include "program/tracedcommand.h"

struct seccomp_notif;

namespace retrylab {

/// Fills in the members of `call` that describe an intercepted flock(2) or fcntl(2) lock. `call.file` must be set.
void describeLock(const seccomp_notif &notification, InterceptedSyscall &call);

} // namespace retrylab
