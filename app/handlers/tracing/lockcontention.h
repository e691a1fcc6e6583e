#pragma once

#include "handlers/tracing/tracedcommand.h"

namespace retrylab {

/// Simulates another connection that holds a lock, and changes nothing, until the program's wait for it times out.
class LockContention
{
public:
    /// Refuses the lock request with this index among those that canBeRefused(), and each repetition of it. The lock is released
    /// after `timeouts` timeouts, or never if that is 0.
    LockContention(int point, int timeouts) : m_pointsLeft(point), m_releaseAfter(timeouts) {}

    static bool canBeRefused(const InterceptedSyscall &call);

    /// Pass every call, in order. Sleeps are skipped, and a program that never stops waiting is killed.
    SyscallAction actionFor(const InterceptedSyscall &call);
    int waits() const { return m_waits; } ///< That were started while the lock was held.

private:
    int m_pointsLeft;
    int m_releaseAfter;
    int m_waits = 0;
    std::optional<InterceptedSyscall> m_held; ///< The first refused request, while the lock is held.
    bool m_isStillWaiting = false;            ///< The busy handler has slept since the last refusal.
    int m_sleeps = 0;
};

} // namespace retrylab
