#include "classroom/grading/buildstep.h"

#include <QDeadlineTimer>
#include <QProcess>

#ifdef Q_OS_UNIX
#include <csignal>
#include <unistd.h>
#endif

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

#ifdef Q_OS_UNIX
/// Starts the build in its own process group, next to a watchdog that kills the group when our end of standard input closes.
/// The system closes it however this process ends.
void startBuildProcess(QProcess &process, const QStringList &argv)
{
    const QString script = uR"(exec 3<&0 </dev/null; { read -r line <&3; kill -9 -$$; } >/dev/null 2>&1 & exec "$@" 3<&-)"_s;
    process.setChildProcessModifier([] { setsid(); });
    process.start(u"/bin/sh"_s, QStringList{u"-c"_s, script, u"sh"_s} + argv);
}

void killBuildProcess(QProcess &process)
{
    if (const auto pid = pid_t(process.processId()); pid > 0)
        kill(-pid, SIGKILL);
}
#else
void startBuildProcess(QProcess &process, const QStringList &argv)
{
    process.setStandardInputFile(QProcess::nullDevice());
    process.start(argv.constFirst(), argv.sliced(1));
}

void killBuildProcess(QProcess &process)
{
    process.kill();
}
#endif

} // namespace

BuildResult runBuild(const ProgramCommand &command, int timeoutMs, const std::stop_token &stop)
{
    using Status = BuildResult::Status;
    constexpr qsizetype kOutputLimit = 1 << 20, kKeptOutput = 8000;
    constexpr int kPollMs = 50;
    QProcess process;
    process.setWorkingDirectory(command.directory);
    process.setProcessChannelMode(QProcess::MergedChannels);
    startBuildProcess(process, command.argv);
    if (!process.waitForStarted())
        return {Status::Failed, process.errorString()};
    const QDeadlineTimer deadline(timeoutMs);
    Status status = Status::Succeeded;
    while (status == Status::Succeeded && process.state() != QProcess::NotRunning) {
        process.waitForFinished(kPollMs);
        if (stop.stop_requested())
            status = Status::Stopped;
        else if (process.bytesAvailable() > kOutputLimit)
            status = Status::TooMuchOutput;
        else if (deadline.hasExpired() && process.state() != QProcess::NotRunning)
            status = Status::TimedOut;
    }
    if (process.state() != QProcess::NotRunning) {
        killBuildProcess(process);
        process.waitForFinished();
    }
    if (status == Status::Succeeded && (process.exitStatus() != QProcess::NormalExit || process.exitCode() != 0))
        status = Status::Failed;
    return {status, QString::fromLocal8Bit(process.read(kKeptOutput))};
}

} // namespace retrylab
