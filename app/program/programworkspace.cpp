#include "program/programworkspace.h"

#include "program/programrace.h"

#include <QDir>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

using SyscallType = InterceptedSyscall::Kind;

QString createdFolder(const QString &folder)
{
    QDir().mkpath(folder);
    return QDir(folder).canonicalPath();
}

bool canFail(const InterceptedSyscall &call)
{
    return call.kind == SyscallType::Write || call.kind == SyscallType::Resize || call.kind == SyscallType::Sync;
}

ProgramRun runOf(const Request &request, const ProgramEnd &end)
{
    const auto answer = ProgramAnswer::parse(end.output);
    return {{request, answer ? std::optional(answer->reply) : std::nullopt}, end};
}

/// Requests contain non-ASCII text, which some runtimes garble in other locales.
bool isUtf8Locale()
{
    for (const char *name : {"LC_ALL", "LC_CTYPE", "LANG"}) {
        if (const QByteArray value = qgetenv(name).toLower(); !value.isEmpty())
            return value.contains("utf8") || value.contains("utf-8");
    }
    return false;
}

/// A client that stops waiting once a possibly blocked program keeps sleeping.
class ImpatientClient
{
public:
    ImpatientClient(ProgramWorkspace::Patience patience, const RunLimits &limits)
        : m_isActive(patience == ProgramWorkspace::Patience::MayBeBlocked), m_sleepsLeft(limits.sleeps)
    {
    }
    SyscallAction actionFor(const InterceptedSyscall &call)
    {
        if (!m_isActive || call.kind != SyscallType::Sleep)
            return SyscallAction::Allow;
        return --m_sleepsLeft < 0 ? SyscallAction::Kill : SyscallAction::Skip;
    }

private:
    bool m_isActive;
    int m_sleepsLeft;
};

} // namespace

StepResult Observation::killedAt(const ProgramStep &kill) const
{
    const std::size_t index = std::min(std::size_t(kill.point), trace.snapshots().size() - 1);
    const FolderSnapshot &snapshot = trace.snapshots()[index];
    const ProgramEnd end{.reason = ProgramEnd::Reason::Killed,
                         .output = result.runs.constFirst().end.output.left(kill.isReplyLost ? 0 : snapshot.outputSize)};
    StepResult killed{.runs = {runOf(kill.request, end)}, .files = snapshot.files, .op = trace.nextOperation(index)};
    for (const CrashStateClass &one : classes) {
        if (std::ranges::binary_search(one.snapshots, index))
            killed.contents = one.contents;
    }
    if (snapshot.next)
        killed.call = int(std::ranges::count_if(trace.calls(),
                                                [index](const ProgramCall &one) { return one.snapshot <= index; })) -
                      1;
    return killed;
}

ProgramWorkspace::ProgramWorkspace(const QString &folder, ProgramCommand command)
    : m_folder(createdFolder(folder)), m_file(m_folder + u'/' + requestfile::name), m_command(std::move(command)), m_clock(folder)
{
}

Result<FolderState> ProgramWorkspace::createDatabase(Journal journal)
{
    if (const auto created = requestfile::create(m_file, journal); !created)
        return created.error();
    return FolderState::read(m_folder);
}

Result<FolderState> ProgramWorkspace::withoutRecords(const FolderState &files)
{
    if (const auto restored = files.write(m_folder); !restored)
        return restored.error();
    if (const auto deleted = requestfile::deleteRecords(m_file); !deleted)
        return deleted.error();
    return FolderState::read(m_folder);
}

Result<> ProgramWorkspace::restore(const ProgramState &state)
{
    m_clock.setHours(state.hours);
    return state.files.write(m_folder);
}

TracedCommand ProgramWorkspace::commandFor(const Request &request, Patience patience) const
{
    TracedCommand command{.argv = m_command.argumentsFor(m_file, request),
                          .folder = m_folder,
                          .extraEnvironment = m_usesClock ? m_clock.environment() : QList<QByteArray>(),
                          .withLocks = true,
                          .stop = m_stop,
                          .timeoutMs = m_limits.replyMs};
    command.extraEnvironment << QByteArrayLiteral("NO_COLOR=1");
    if (!isUtf8Locale())
        command.extraEnvironment << QByteArrayLiteral("LC_ALL=C.UTF-8");
    if (patience != Patience::Unlimited)
        command.totalMs = patience == Patience::ReplyDue ? m_limits.replyMs : m_limits.blockedMs;
    return command;
}

/// Copies the files before inspecting them, so that recovery is left to the program's next run.
StepResult ProgramWorkspace::resultOf(QList<ProgramRun> runs) const
{
    StepResult result{.runs = std::move(runs), .files = FolderState::read(m_folder)};
    result.contents = requestfile::inspect(m_file);
    return result;
}

Result<Observation> ProgramWorkspace::observe(const ProgramState &state, const Request &request, Patience patience)
{
    if (const auto restored = restore(state); !restored)
        return restored.error();
    Observation seen{ObservedRun(m_folder), {}};
    ImpatientClient client(patience, m_limits);
    PreemptionPoints points;
    bool isOverLimit = false, isWriting = false;
    TracedCommand command = commandFor(request, patience);
    command.onSyscall = [&](const InterceptedSyscall &call) {
        if (patience == Patience::Unlimited && canFail(call) && seen.writes == 0) {
            seen.readsShiftedClock = m_usesClock && m_clock.affects(call.thread);
            seen.isPython = QFile::symLinkTarget(QStringLiteral("/proc/%1/exe").arg(call.thread)).contains(u"python");
        }
        if (points.includes(call))
            seen.preemptions << isWriting;
        isWriting = call.holdsWriteLock.value_or(isWriting);
        seen.writes += canFail(call);
        seen.sleeps += call.kind == SyscallType::Sleep;
        isOverLimit = !seen.trace.record(call);
        return isOverLimit ? SyscallAction::Kill : client.actionFor(call);
    };
    Result<ProgramEnd> end = runTraced(command);
    if (!end)
        return end.error();
    if (isOverLimit)
        end->reason = ProgramEnd::Reason::WroteTooMuch;
    seen.trace.finish(*end);
    seen.result = resultOf({runOf(request, *end)});
    if (patience == Patience::Unlimited && !seen.result.runs.constFirst().endedByItself())
        return seen; // The snapshots may be huge, and will not be used.
    auto classes = classifyCrashStates(seen.trace, m_folder);
    if (!classes)
        return classes.error();
    seen.classes = std::move(*classes);
    return seen;
}

Result<StepResult> ProgramWorkspace::execute(const ProgramState &state, const ProgramStep &step, Patience patience)
{
    if (const auto restored = restore(state); !restored)
        return restored.error();
    return step.isRace() ? runRace(step, state.hours) : step.cut ? cutPower(step) : send(step, patience);
}

Result<StepResult> ProgramWorkspace::send(const ProgramStep &step, Patience patience)
{
    constexpr int kMaxRefusedWrites = 200; // Retrying forever on a full disk is not a failure: it promises nothing.
    ImpatientClient client(patience, m_limits);
    std::optional<InterceptedSyscall> failed;
    int calls = 0, writes = 0, failedIndex = 0;
    TracedCommand command = commandFor(step.request, patience);
    command.onSyscall = [&](const InterceptedSyscall &call) {
        ++calls;
        if (!canFail(call))
            return client.actionFor(call);
        const int write = writes++;
        if (step.kind != ProgramStep::Kind::FullDisk && (step.kind != ProgramStep::Kind::WriteError || write != step.point))
            return SyscallAction::Allow;
        if (!failed) {
            failed = call;
            failedIndex = calls - 1;
        }
        return step.kind == ProgramStep::Kind::FullDisk && write > kMaxRefusedWrites ? SyscallAction::Kill
                                                                                     : SyscallAction::NoSpace;
    };
    const auto end = runTraced(command);
    if (!end)
        return end.error();
    StepResult result = resultOf({runOf(step.request, *end)});
    if (failed) {
        result.op = fileOpOf(*failed);
        result.call = failedIndex;
    }
    return result;
}

Result<StepResult> ProgramWorkspace::runRace(const ProgramStep &step, int hours)
{
    const ProgramRace raced = race({.first = commandFor(step.request, Patience::ReplyDue),
                                    .second = commandFor(step.rival, Patience::ReplyDue),
                                    .point = step.point,
                                    .sleeps = m_limits.sleeps,
                                    .stallMs = m_limits.blockedMs,
                                    .outlastsWaits = step.kind == ProgramStep::Kind::SlowRace,
                                    .onPause = [&] { m_clock.setHours(hours + (step.kind == ProgramStep::Kind::SlowRace)); }});
    for (const Result<ProgramEnd> &end : raced.ends) {
        if (!end)
            return end.error();
    }
    StepResult result = resultOf({runOf(step.rival, *raced.ends[1]), runOf(step.request, *raced.ends[0])});
    result.call = raced.pausedCall;
    result.op = raced.pausedOp;
    return result;
}

Result<StepResult> ProgramWorkspace::cutPower(const ProgramStep &step)
{
    if (const auto written = writeState(step.cut->disk, m_folder, requestfile::name); !written)
        return written.error();
    return resultOf({{{step.request, step.cut->reply}, {.reason = ProgramEnd::Reason::Killed}}});
}

std::optional<SourceLine> ProgramWorkspace::locate(const ProgramState &state, const Request &request, std::optional<int> call)
{
    if (!restore(state))
        return std::nullopt;
    ImpatientClient client(Patience::MayBeBlocked, m_limits);
    int calls = 0;
    TracedCommand command = commandFor(request, Patience::MayBeBlocked);
    command.extraEnvironment << QByteArrayLiteral("PYTHONFAULTHANDLER=1");
    command.onSyscall = [&](const InterceptedSyscall &one) {
        const bool isWaiting = client.actionFor(one) == SyscallAction::Kill;
        const bool isTarget = call ? calls++ == *call
                                   : isWaiting || one.isStandardOutput || (canFail(one) && !one.file.endsWith(u"-shm"));
        return isTarget ? SyscallAction::Abort : one.kind == SyscallType::Sleep ? SyscallAction::Skip : SyscallAction::Allow;
    };
    const auto end = runTraced(command);
    return end && end->reason == ProgramEnd::Reason::Killed ? abortedLine(end->errorOutput) : std::nullopt;
}

} // namespace retrylab
