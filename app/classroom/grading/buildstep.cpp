#include "classroom/grading/buildstep.h"

#include "handlers/sandbox/sandboxlaunch.h"
#include "support/platform/startfailure.h"

#include <QDeadlineTimer>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

QStringList buildArguments(const QStringList &argv)
{
#ifdef Q_OS_UNIX
    // Unlike execve(), the shell also runs a script that has no #! line.
    return QStringList{u"/bin/sh"_s, u"-c"_s, uR"(exec "$@")"_s, u"sh"_s} + argv;
#else
    return argv;
#endif
}

} // namespace

Result<BuildResult> runBuild(const ProgramCommand &command, int timeoutMs, const std::stop_token &stop)
{
    using Status = BuildResult::Status;
    constexpr qsizetype kOutputLimit = 1 << 20, kKeptOutput = 8000;
    constexpr int kPollMs = 50;
    BoundProcess process;
    process.setStandardInputFile(QProcess::nullDevice());
    process.setWorkingDirectory(command.directory);
    process.setProcessChannelMode(QProcess::MergedChannels);
    ProgramSandbox sandbox = command.sandbox;
    sandbox.isBuild = true;
    if (const auto launched = launchIn(sandbox, process, buildArguments(command.argv)); !launched) {
        if (blamesMachine(launched.error().detail))
            return launched.error();
        return BuildResult{Status::Failed, launched.error().detail};
    }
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
    process.killAndWait();
    if (status == Status::Succeeded && (process.exitStatus() != QProcess::NormalExit || process.exitCode() != 0))
        status = Status::Failed;
    const QString output = QString::fromLocal8Bit(process.readAll());
    const QString cause = status == Status::Failed ? machineFailureIn(output) : QString();
    if (!cause.isEmpty())
        return Error{ErrorCode::CannotStart, command.argv.constFirst(), cause};
    return BuildResult{status, output.left(kKeptOutput), refusalReportedIn(sandbox, output)};
}

} // namespace retrylab
