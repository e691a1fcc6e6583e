#include "handlers/tracing/watchedprocess.h"

#include "handlers/tracing/processtree.h"
#include "support/platform/death.h"

#include <utility>

#ifdef Q_OS_WIN
#include <windows.h>
#else
#include <csignal>
#include <sys/resource.h>
#include <unistd.h>
#endif
#ifdef Q_OS_LINUX
#include <sys/prctl.h>
#endif

namespace retrylab {

WatchedProcess::WatchedProcess(const TracedCommand &command) : m_command(command) {}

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
    bindToThisProcess(m_process);
#ifndef Q_OS_WIN
    m_process.setChildProcessModifier([] {
        setsid();
#ifdef Q_OS_LINUX
        prctl(PR_SET_PDEATHSIG, SIGKILL);
#endif
        sigset_t none;
        sigemptyset(&none);
        sigprocmask(SIG_SETMASK, &none, nullptr);
        const rlimit noCore{0, 0}, file{4 * kMaxWrittenBytes, 4 * kMaxWrittenBytes};
        setrlimit(RLIMIT_CORE, &noCore);
        setrlimit(RLIMIT_FSIZE, &file);
    });
#endif
    m_process.start(m_command.argv.constFirst(), m_command.argv.mid(1));
    if (!m_process.waitForStarted(-1))
        return Error{ErrorCode::CannotStart, m_command.argv.constFirst(), m_process.errorString()};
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
    m_group = reinterpret_cast<qintptr>(job);
#else
    m_group = m_process.processId();
#endif
}

void WatchedProcess::killAll()
{
    if (const qintptr group = std::exchange(m_group, 0)) {
#ifdef Q_OS_WIN
        CloseHandle(reinterpret_cast<HANDLE>(group));
#else
        kill(-pid_t(group), SIGKILL);
#endif
    }
    if (m_process.state() != QProcess::NotRunning) {
        m_process.kill();
        m_process.waitForFinished(-1);
    }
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
