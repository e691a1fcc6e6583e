#include "handlers/tracing/tracedcommand.h"

#include "handlers/tracing/tracers.h"
#include "handlers/tracing/watchedprocess.h"
#include "support/files/writeerror.h"
#include "support/i18n/contexts.h"

namespace retrylab {

namespace {

Result<ProgramEnd> runUntraced(const TracedCommand &command)
{
    WatchedProcess process(command);
    if (const auto started = process.start(); !started)
        return started.error();
    process.closeInput();
    QByteArray output;
    while (process.readInto(output)) {
        process.noteActivity();
        if (output.size() > kMaxOutputBytes)
            process.finish(ProgramEnd::Reason::TooMuchOutput);
    }
    ProgramEnd end = process.takeEnd();
    end.output = output.replace("\r\n", "\n");
    return end;
}

} // namespace

bool isSystemFileOrCache(const QString &path, const TracedCommand &command)
{
    const bool isPrivate = !command.workingDirectory.isEmpty() && path.startsWith(command.workingDirectory + u'/');
    if (isPrivate) // The temporary folder may itself be in /dev/shm or in a cache.
        return path.contains(u"/__pycache__/");
    return path.startsWith(u"/dev/") || path.startsWith(u"/proc/") || path.startsWith(u"/sys/") ||
           path.contains(u"/__pycache__/") || path.contains(u"/.cache/");
}

Error diskErrorIn(const TracedCommand &command, bool isFull, const QString &cause)
{
    return isFull || isDiskNearlyFull(command.folder) ? Error{ErrorCode::DiskFull, command.folder, cause}
                                                      : ioError(command.folder, cause);
}

Result<ProgramEnd> runTraced(const TracedCommand &command)
{
    if (command.tracer == TracerKind::Python)
        return runUnderPythonRunner(command);
    if (command.tracer == TracerKind::None)
        return runUntraced(command);
#ifdef RETRYLAB_SECCOMP
    return runUnderSeccomp(command);
#else
    return Error{ErrorCode::CannotHold, {}, ProgramText::tr("Tracing its system calls requires Linux.")};
#endif
}

bool ProgramEnd::mayBeHostsFault() const
{
    constexpr int kSigkill = 9; // As sent by the out-of-memory killer.
    return reason == Reason::IdleTimeout || reason == Reason::TotalTimeout || (reason == Reason::Signal && code == kSigkill);
}

} // namespace retrylab
