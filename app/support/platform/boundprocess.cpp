#include "support/platform/boundprocess.h"

#include "support/platform/death.h"
#include "support/platform/startfailure.h"

#include <QDir>

#include <cerrno>
#include <utility>

#ifdef Q_OS_UNIX
#include <csignal>
#include <unistd.h>
#endif
#ifdef Q_OS_LINUX
#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#endif

namespace retrylab {

#ifdef Q_OS_UNIX

// These run between fork() and execve(), so they neither allocate nor lock.
namespace {

/// Starts a new session, which Ctrl+C in the app's terminal does not reach, and unblocks the signals that the app blocks.
void leaveSession()
{
    setsid();
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, nullptr);
}

/// With O_ASYNC, closing one end of a pipe signals the owner of the other; see fcntl(2). After execve() only the app has the two
/// ends, and the kernel closes them in some order however the app ends. This needs no watchdog process, and no ID can be reused.
void attachGroupTo([[maybe_unused]] const std::array<int, 2> &lifeline)
{
#ifdef Q_OS_LINUX
    prctl(PR_SET_PDEATHSIG, SIGKILL);
    for (const int end : lifeline) {
        fcntl(end, F_SETOWN, -getpid());
        fcntl(end, F_SETSIG, SIGKILL);
        fcntl(end, F_SETFL, O_ASYNC);
    }
#endif
}

pid_t forkAgain()
{
#ifdef Q_OS_LINUX // QProcess bypasses fork(), so the locks that fork() takes may be held for ever.
    return pid_t(syscall(SYS_clone, SIGCHLD, nullptr, nullptr, nullptr, nullptr));
#else
    return fork();
#endif
}

} // namespace

#endif

BoundProcess::~BoundProcess()
{
    killAndWait();
}

Result<> BoundProcess::launch(const QString &program, const QStringList &arguments, const std::function<void()> &beforeExec)
{
    if (auto launched = launchAsync(program, arguments, beforeExec); !launched)
        return launched;
    if (!waitForStarted(-1))
        return startError();
    return Done{};
}

Result<> BoundProcess::launchAsync(const QString &program, const QStringList &arguments,
                                   [[maybe_unused]] const std::function<void()> &beforeExec)
{
#ifdef Q_OS_LINUX
    if (pipe2(m_lifeline.data(), O_CLOEXEC) != 0)
        return startErrorFor(program, errno);
#endif
#ifdef Q_OS_UNIX
    setChildProcessModifier([this, beforeExec] {
        leaveSession();
        attachGroupTo(m_lifeline);
        if (beforeExec)
            beforeExec();
    });
#endif
    avoidFork(*this);
    m_job = startInOwnJob(*this, m_processLimit);
    errno = 0;
    start(program, arguments);
    [[maybe_unused]] const int number = errno;
    if (state() != NotRunning)
        return Done{};
#ifdef Q_OS_UNIX
    // execve() fails later, so pipe() or fork() has failed. Qt's warning about a pipe can overwrite errno and errorString().
    if (!program.isEmpty() && QDir(workingDirectory()).exists())
        return startErrorFor(program, isMachineErrno(number) ? number : EMFILE);
#endif
    return startError();
}

Error BoundProcess::startError() const
{
    return {ErrorCode::CannotStart, program(), errorString()};
}

void BoundProcess::killAndWait()
{
#ifdef Q_OS_UNIX
    if (processId() > 0) // Another thread's child may have a copy of the lifeline until its execve().
        ::kill(-pid_t(processId()), SIGKILL);
    for (int &end : m_lifeline) {
        if (end >= 0)
            ::close(std::exchange(end, -1));
    }
#endif
    if (state() != NotRunning) {
        kill();
        waitForFinished(-1);
    }
    m_job.reset();
}

void avoidFork([[maybe_unused]] QProcess &process)
{
#if defined(Q_OS_UNIX) && QT_VERSION >= QT_VERSION_CHECK(6, 6, 0)
    process.setUnixProcessParameters(QProcess::UnixProcessFlag::UseVFork);
#endif
}

bool startIndependentProcess(const QString &program, const QStringList &arguments)
{
#ifdef Q_OS_UNIX
    // QProcess::startDetached() would pass on the blocked signals, and Qt 6.4 calls no modifier for it.
    QProcess starter;
    starter.setStandardInputFile(QProcess::nullDevice());
    starter.setProcessChannelMode(QProcess::ForwardedChannels);
    starter.setChildProcessModifier([] {
        leaveSession();
        if (const pid_t child = forkAgain(); child != 0)
            _exit(child < 0 ? 1 : 0);
    });
    starter.start(program, arguments);
    return starter.waitForFinished(-1) && starter.exitStatus() == QProcess::NormalExit && starter.exitCode() == 0;
#else
    return QProcess::startDetached(program, arguments);
#endif
}

} // namespace retrylab
