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

Result<ProgramEnd> runUnderTracer(const TracedCommand &command)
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

QString errorMessagesOf(const ProgramEnd &end)
{
    QStringList messages;
    for (const TraceEntry &entry : end.trace) {
        if (entry.kind == TraceEntry::Kind::CaughtError)
            messages << entry.text;
    }
    return (messages << QString::fromUtf8(end.errorOutput)).join(u'\n');
}

/// Tells the sandbox's effects apart from the program's.
void interpretEnd(ProgramEnd &end, const ProgramSandbox &sandbox)
{
    constexpr int kSigsys = 31;
    if (end.reason == ProgramEnd::Reason::Signal && end.code == kSigsys && sandbox.isConfined())
        end.reason = ProgramEnd::Reason::WrongArchitecture;
    if (end.errorOutput.startsWith("Picked up JAVA_TOOL_OPTIONS:"))
        end.errorOutput.remove(0, end.errorOutput.indexOf('\n') + 1);
    if (!end.refusal)
        end.refusal = refusalReportedIn(sandbox, errorMessagesOf(end));
    if (end.lastLine && !sandbox.mayRead(end.lastLine->file))
        end.lastLine.reset();
}

} // namespace

Error diskErrorIn(const TracedCommand &command, bool isFull, const QString &cause)
{
    return isFull || isDiskNearlyFull(command.folder) ? Error{ErrorCode::DiskFull, command.folder, cause}
                                                      : ioError(command.folder, cause);
}

Result<ProgramEnd> runTraced(TracedCommand command)
{
    command.sandbox.writable << command.folder;
    auto end = runUnderTracer(command);
    if (!end)
        return end;
    if (const auto restored = command.sandbox.createFolders(); !restored)
        return restored.error();
    interpretEnd(*end, command.sandbox);
    return end;
}

bool ProgramEnd::mayBeHostsFault() const
{
    constexpr int kSigkill = 9; // As sent by the out-of-memory killer.
    return reason == Reason::IdleTimeout || reason == Reason::TotalTimeout || (reason == Reason::Signal && code == kSigkill);
}

} // namespace retrylab
