#include "classroom/grading/buildstep.h"

#include "support/platform/boundprocess.h"
#include "support/platform/startfailure.h"

#include <QDeadlineTimer>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

Result<> launchBuild(BoundProcess &process, const QStringList &argv)
{
#ifdef Q_OS_UNIX
    // Unlike execve(), the shell also runs a script that has no #! line.
    return process.launch(u"/bin/sh"_s, QStringList{u"-c"_s, uR"(exec "$@")"_s, u"sh"_s} + argv);
#else
    return process.launch(argv.constFirst(), argv.sliced(1));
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
    if (const auto launched = launchBuild(process, command.argv); !launched) {
        if (isMachineStartFailure(launched.error()))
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
    const QByteArray output = process.readAll();
    const QString cause = status == Status::Failed ? machineFailureIn(QString::fromLocal8Bit(output)) : QString();
    if (!cause.isEmpty())
        return Error{ErrorCode::CannotStart, command.argv.constFirst(), cause};
    return BuildResult{status, QString::fromLocal8Bit(output.left(kKeptOutput))};
}

} // namespace retrylab
