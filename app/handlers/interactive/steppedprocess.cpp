#include "handlers/interactive/steppedprocess.h"

#include <limits>

namespace retrylab {

SteppedProcess::SteppedProcess(TracedCommand command, bool startsStepping, int killLine)
    : m_action(startsStepping ? StepAction::Step : StepAction::Continue),
      m_thread([this, command = std::move(command), killLine](const std::stop_token &stop) { run(command, killLine, stop); })
{
}

SteppedProcess::~SteppedProcess() = default;

void SteppedProcess::run(TracedCommand command, int killLine, const std::stop_token &stop)
{
    const auto takeProgress = [this](const RunProgress &progress) {
        const std::lock_guard lock(m_mutex);
        m_status.progress = progress;
    };
    const StepHooks hooks{m_action == StepAction::Step, killLine,
                          [&](bool isKillPoint) { return onStatement(isKillPoint, stop); }, takeProgress};
    command.stepping = &hooks;
    command.onSyscall = [&, serve = command.onSyscall](const InterceptedSyscall &call) {
        return call.kind == InterceptedSyscall::Kind::ServiceCall && serve ? serve(call) : onSyscall(call, stop);
    };
    command.stop = stop;
    command.timeoutMs = command.totalMs = std::numeric_limits<int>::max(); // The user decides when to give up.
    const Result<ProgramEnd> end = runTraced(command);

    const std::lock_guard lock(m_mutex);
    if (end)
        m_status.end = *end;
    else
        m_status.error = end.error();
    m_status.state = State::Ended;
    m_changed.notify_all();
}

/// Returns false if the process is to be killed.
bool SteppedProcess::suspend(State state, std::unique_lock<std::mutex> &lock, const std::stop_token &stop)
{
    m_status.state = state;
    m_changed.notify_all();
    return m_changed.wait(lock, stop, [this] { return m_status.state == State::Running; });
}

StepAction SteppedProcess::onStatement(bool isKillPoint, const std::stop_token &stop)
{
    std::unique_lock lock(m_mutex);
    m_sleptLines.clear();
    m_status.wasKilledBeforeLine = isKillPoint || !suspend(State::Paused, lock, stop);
    return m_status.wasKilledBeforeLine ? StepAction::Kill : m_action;
}

SyscallAction SteppedProcess::onSyscall(const InterceptedSyscall &call, const std::stop_token &stop)
{
    std::unique_lock lock(m_mutex);
    m_lastLock = call.acquiresLock ? call.lock : m_lastLock;
    if (call.kind != InterceptedSyscall::Kind::Sleep)
        return SyscallAction::Allow;
    // One sleep stands for slow work. Only a repeated one may be waiting for another process.
    if (const int line = call.source ? call.source->line : 0; call.sleep == SleepKind::Own && !m_sleptLines.contains(line)) {
        m_sleptLines << line;
        return SyscallAction::Skip;
    }
    m_status.awaitedLock = call.sleep == SleepKind::Own ? std::nullopt : std::optional(m_lastLock);
    if (!suspend(State::Sleeping, lock, stop))
        return SyscallAction::Kill;
    return m_sleepCounts ? SyscallAction::Allow : SyscallAction::Skip;
}

SteppedProcess::Status SteppedProcess::wait(std::chrono::milliseconds timeout)
{
    std::unique_lock lock(m_mutex);
    m_changed.wait_for(lock, timeout, [this] { return m_status.state != State::Running; });
    return m_status;
}

void SteppedProcess::resume(StepAction action)
{
    const std::lock_guard lock(m_mutex);
    if (m_status.state != State::Paused)
        return;
    m_action = action;
    m_status.state = State::Running;
    m_changed.notify_all();
}

void SteppedProcess::wake(bool counts)
{
    const std::lock_guard lock(m_mutex);
    if (m_status.state != State::Sleeping)
        return;
    m_sleepCounts = counts;
    m_status.state = State::Running;
    m_changed.notify_all();
}

void SteppedProcess::kill()
{
    if (m_thread.request_stop())
        m_thread.join();
}

} // namespace retrylab
