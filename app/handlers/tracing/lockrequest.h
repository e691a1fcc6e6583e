#pragma once

#include "handlers/tracing/tracedcommand.h"

struct seccomp_notif;

namespace retrylab {

/// Fills in the members of `call` that describe an intercepted flock(2) or fcntl(2) lock. `call.file` must be set.
void describeLock(const seccomp_notif &notification, InterceptedSyscall &call);

/// Describes intercepted sleeps. It recognises those of SQLite's busy handler by their fixed sequence of delays.
class SleepReader
{
public:
    void describe(const seccomp_notif &notification, InterceptedSyscall &call);

private:
    std::size_t m_delays = 0; ///< Of the busy handler, in the current lock wait.
};

} // namespace retrylab
