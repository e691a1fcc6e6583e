#include "handlers/tracing/lockcontention.h"

#include <utility>

namespace retrylab {

bool LockContention::canBeRefused(const InterceptedSyscall &call)
{
    return call.acquiresLock && !call.mayBlock && call.lock != LockKind::Other;
}

SyscallAction LockContention::actionFor(const InterceptedSyscall &call)
{
    // SQLite's busy handler sleeps ten times a second. These cover one timeout of ten minutes, or ten of ten seconds.
    constexpr int kMaxSleepsUntilRelease = 6100, kMaxSleepsWithoutRelease = 1200, kOwnSleepWeight = 10;
    if (call.kind == InterceptedSyscall::Kind::Sleep) {
        m_isStillWaiting = call.sleep == SleepKind::BusyHandler;
        m_sleeps += m_isStillWaiting ? 1 : kOwnSleepWeight;
        const int limit = m_releaseAfter > 0 ? kMaxSleepsUntilRelease : kMaxSleepsWithoutRelease;
        return m_sleeps > limit ? SyscallAction::Kill : SyscallAction::Skip;
    }
    if (!canBeRefused(call))
        return SyscallAction::Allow;
    if (m_pointsLeft >= 0 && m_pointsLeft-- == 0) {
        m_held = call;
        m_waits = 1;
        m_isStillWaiting = true;
    }
    if (!m_held || call.lock != m_held->lock || call.file != m_held->file)
        return SyscallAction::Allow;
    if (std::exchange(m_isStillWaiting, false))
        return SyscallAction::Busy;
    if (m_waits == m_releaseAfter) {
        m_held.reset();
        return SyscallAction::Allow;
    }
    ++m_waits;
    m_sleeps += kOwnSleepWeight; // A loop that retries without sleeping must end too.
    return m_sleeps > kMaxSleepsWithoutRelease ? SyscallAction::Kill : SyscallAction::Busy;
}

} // namespace retrylab
