#pragma once

#include "handlers/tracing/tracedcommand.h"

namespace retrylab {

/// How an external service fails during one run. Calls are numbered from 0.
struct ServiceFault
{
    static constexpr int forever = 1'000'000'000;

    int lostCall = -1;
    int lostReply = -1;
    int downSeconds = 0;           ///< From the first call on, no call arrives for this long, except `lostReply`.
    int timeoutSeconds = 1;        ///< How long a call takes to time out.
    bool losesOnlyReplies = false; ///< During `downSeconds`, the calls do arrive.
};

/// Injects a ServiceFault into one run.
class ServiceFaultInjector
{
public:
    ServiceFaultInjector(const ServiceFault &fault, ShiftedClock &clock) : m_fault(fault), m_clock(clock) {}

    /// Call it for each call to the service, in order. A timeout moves the clock.
    SyscallAction nextAction();

private:
    ServiceFault m_fault;
    ShiftedClock &m_clock;
    int m_calls = 0;
    qint64 m_startUs = 0;
};

} // namespace retrylab
