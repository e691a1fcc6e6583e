#include "handlers/tracing/watchedprocess.h"

#include "handlers/tracing/processtree.h"
#include "handlers/tracing/sparerunner.h"

#include <utility>

namespace retrylab {

Result<> WatchedProcess::start()
{
    auto started = m_command.spare ? m_command.spare->take(m_command) : startProcessOf(m_command);
    if (!started)
        return started.error();
    m_process = std::move(*started);
    m_runDeadline.setRemainingTime(m_command.totalMs);
    noteActivity();
    return Done{};
}

bool WatchedProcess::exceedsMemoryLimit()
{
    const qint64 process = m_process->processId();
    if (process <= 0 || !m_memoryCheck.hasExpired())
        return false;
    m_memoryCheck.setRemainingTime(memoryCheckMs);
    return residentBytesOf(descendantsOf(process) << process) > kMaxResidentBytes;
}

bool WatchedProcess::readInto(QByteArray &output)
{
    using Reason = ProgramEnd::Reason;
    constexpr int kPollIntervalMs = 50;
    while (!m_isFinished) {
        if (m_process->bytesAvailable() == 0)
            m_process->waitForReadyRead(kPollIntervalMs);
        const QByteArray more = m_process->readAllStandardOutput();
        // On Windows, that wait returns at once if the output has been closed.
        if (more.isEmpty() && m_process->state() != QProcess::NotRunning)
            m_process->waitForFinished(1);
        m_end.errorOutput += m_process->readAllStandardError();
        if (m_command.stop.stop_requested())
            finish(Reason::Stopped);
        else if (m_end.errorOutput.size() > kMaxOutputBytes)
            finish(Reason::TooMuchOutput);
        else if (exceedsMemoryLimit())
            finish(Reason::TooMuchMemory);
        else if (m_runDeadline.hasExpired())
            finish(Reason::TotalTimeout, m_command.totalMs / 1000);
        else if (more.isEmpty() && m_process->bytesAvailable() == 0 && m_process->state() == QProcess::NotRunning)
            finish(m_process->exitStatus() == QProcess::CrashExit ? Reason::Signal : Reason::Exited, m_process->exitCode());
        else if (m_process->state() != QProcess::NotRunning && m_idleDeadline.hasExpired())
            finish(Reason::IdleTimeout, m_command.timeoutMs / 1000);
        output += more;
        if (!more.isEmpty() && !m_isFinished)
            return true;
    }
    return false;
}

void WatchedProcess::noteActivity(qint64 pausedMs)
{
    m_runDeadline += pausedMs;
    m_idleDeadline.setRemainingTime(m_command.timeoutMs);
}

void WatchedProcess::finish(ProgramEnd::Reason reason, int code)
{
    if (!std::exchange(m_isFinished, true)) {
        m_end.reason = reason;
        m_end.code = code;
    }
}

ProgramEnd WatchedProcess::takeEnd()
{
    m_process->killAndWait();
    m_end.errorOutput += m_process->readAllStandardError();
    m_end.errorOutput.truncate(kMaxOutputBytes);
    return std::move(m_end);
}

} // namespace retrylab
