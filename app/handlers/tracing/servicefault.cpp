#include "handlers/tracing/servicefault.h"

#include "handlers/tracing/shiftedclock.h"

namespace retrylab {

SyscallAction ServiceFaultInjector::nextAction()
{
    constexpr qint64 kSecondUs = 1'000'000;
    const int call = m_calls++;
    if (call == 0)
        m_startUs = m_clock.offsetUs();
    const bool isDown = m_clock.offsetUs() - m_startUs < m_fault.downSeconds * kSecondUs;
    if (!isDown && call != m_fault.lostCall && call != m_fault.lostReply)
        return SyscallAction::Allow;
    m_clock.advance(m_fault.timeoutSeconds * kSecondUs);
    return call == m_fault.lostReply || m_fault.losesOnlyReplies ? SyscallAction::LoseReply : SyscallAction::Drop;
}

} // namespace retrylab
