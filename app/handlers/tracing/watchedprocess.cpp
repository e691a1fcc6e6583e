#include "handlers/tracing/watchedprocess.h"

#include "handlers/tracing/processtree.h"

#include <utility>

#ifdef Q_OS_WIN
#include <windows.h>
#else
#include <sys/resource.h>
#endif

namespace retrylab {

namespace {

void limitFileSizes()
{
#ifndef Q_OS_WIN
    const rlimit noCore{0, 0}, file{4 * kMaxWrittenBytes, 4 * kMaxWrittenBytes};
    setrlimit(RLIMIT_CORE, &noCore);
    setrlimit(RLIMIT_FSIZE, &file);
#endif
}

} // namespace

WatchedProcess::WatchedProcess(const TracedCommand &command) : m_command(command), m_process(limitFileSizes) {}

WatchedProcess::~WatchedProcess()
{
    killAll();
}

Result<> WatchedProcess::start()
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    for (const QString &entry : m_command.environment)
        environment.insert(entry.section(u'=', 0, 0), entry.section(u'=', 1));
    m_process.setProcessEnvironment(environment);
    m_process.setWorkingDirectory(m_command.workingDirectory);
    if (auto launched = m_process.launch(m_command.argv.constFirst(), m_command.argv.mid(1)); !launched)
        return launched;
    confine();
    m_runDeadline.setRemainingTime(m_command.totalMs);
    noteActivity();
    return Done{};
}

void WatchedProcess::confine()
{
#ifdef Q_OS_WIN
    const HANDLE job = CreateJobObjectW(nullptr, nullptr);
    JOBOBJECT_EXTENDED_LIMIT_INFORMATION limits = {};
    limits.BasicLimitInformation.LimitFlags = JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE | JOB_OBJECT_LIMIT_ACTIVE_PROCESS |
                                              JOB_OBJECT_LIMIT_DIE_ON_UNHANDLED_EXCEPTION;
    limits.BasicLimitInformation.ActiveProcessLimit = kMaxProgramProcesses;
    SetInformationJobObject(job, JobObjectExtendedLimitInformation, &limits, sizeof limits);
    if (const HANDLE process = OpenProcess(PROCESS_SET_QUOTA | PROCESS_TERMINATE, FALSE, DWORD(m_process.processId()))) {
        AssignProcessToJobObject(job, process);
        CloseHandle(process);
    }
    m_job = job;
#endif
}

void WatchedProcess::killAll()
{
#ifdef Q_OS_WIN
    if (m_job)
        CloseHandle(std::exchange(m_job, nullptr));
#endif
    m_process.killAndWait();
}

bool WatchedProcess::exceedsMemoryLimit()
{
    const qint64 process = m_process.processId();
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
        if (m_process.bytesAvailable() == 0)
            m_process.waitForReadyRead(kPollIntervalMs);
        const QByteArray more = m_process.readAllStandardOutput();
        // On Windows, that wait returns at once if the output has been closed.
        if (more.isEmpty() && m_process.state() != QProcess::NotRunning)
            m_process.waitForFinished(1);
        m_end.errorOutput += m_process.readAllStandardError();
        if (m_command.stop.stop_requested())
            finish(Reason::Stopped);
        else if (m_end.errorOutput.size() > kMaxOutputBytes)
            finish(Reason::TooMuchOutput);
        else if (exceedsMemoryLimit())
            finish(Reason::TooMuchMemory);
        else if (m_runDeadline.hasExpired())
            finish(Reason::TotalTimeout, m_command.totalMs / 1000);
        else if (more.isEmpty() && m_process.bytesAvailable() == 0 && m_process.state() == QProcess::NotRunning)
            finish(m_process.exitStatus() == QProcess::CrashExit ? Reason::Signal : Reason::Exited, m_process.exitCode());
        else if (m_process.state() != QProcess::NotRunning && m_idleDeadline.hasExpired())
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
    killAll();
    m_end.errorOutput += m_process.readAllStandardError();
    m_end.errorOutput.truncate(kMaxOutputBytes);
    return std::move(m_end);
}

} // namespace retrylab
