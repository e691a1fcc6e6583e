#include "handlers/checks/programworkspace.h"

#include "handlers/checks/programrace.h"
#include "handlers/sandbox/sandboxlaunch.h"
#include "handlers/tracing/lockcontention.h"
#include "handlers/tracing/tracerecorder.h"
#include "handlers/tracing/workingdirectory.h"
#include "support/files/writeerror.h"
#include "support/i18n/contexts.h"
#include "support/platform/startfailure.h"

#include <QDir>

#include <algorithm>
#include <cerrno>
#include <utility>

namespace retrylab {

namespace {

using SyscallType = InterceptedSyscall::Kind;

bool canFail(const InterceptedSyscall &call)
{
    return call.kind == SyscallType::Write || call.kind == SyscallType::Resize || call.kind == SyscallType::Sync;
}

/// Simulates another open connection. In WAL mode it keeps a shared lock, so closing the program's own does not checkpoint.
class IdleConnection
{
public:
    /// Pass every call, in order.
    bool blocks(const InterceptedSyscall &call)
    {
        m_usesWal = m_usesWal || (call.kind == SyscallType::Write && call.file == requestfile::walName);
        return m_usesWal && call.acquiresLock && call.lock == LockKind::Exclusive && call.file == requestfile::name;
    }

private:
    bool m_usesWal = false;
};

/// A client that stops waiting once a possibly blocked program keeps sleeping.
class ImpatientClient
{
public:
    ImpatientClient(ProgramWorkspace::Patience patience, const RunLimits &limits)
        : m_isActive(patience == ProgramWorkspace::Patience::MayBeBlocked), m_sleepsLeft(limits.sleeps + 5)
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

/// Finds out whether a program holds SQLite's write lock forever after an error that happens only once. That blocks every retry.
class WriteLockWatchdog
{
public:
    WriteLockWatchdog(ProgramStep::Kind fault, TracerKind tracer)
        : m_isActive(fault == ProgramStep::Kind::LockTimeout || fault == ProgramStep::Kind::WriteError ||
                     fault == ProgramStep::Kind::StatementError),
          m_simulatesTime(tracer == TracerKind::Python)
    {
    }

    /// Pass every call, in order. A program that sleeps with the lock gets more time than `planned` may give it.
    SyscallAction actionFor(const InterceptedSyscall &call, SyscallAction planned)
    {
        if (planned == SyscallAction::Busy)
            m_sleptUs = m_sleeps = 0;
        else
            m_isHeld = m_isActive && call.holdsWriteLock.value_or(m_isHeld);
        if (!m_isHeld || !m_simulatesTime || call.kind != SyscallType::Sleep || call.sleep != SleepKind::Own)
            return planned;
        ++m_sleeps;
        m_sleptUs += call.sleepUs;
        return hasSleptTooLong() ? SyscallAction::Kill : SyscallAction::Skip;
    }

    bool isStuck(const ProgramEnd &end) const
    {
        using enum ProgramEnd::Reason;
        return m_isHeld &&
               (hasSleptTooLong() || end.reason == IdleTimeout || end.reason == TotalTimeout || end.reason == TooMuchOutput);
    }

private:
    bool hasSleptTooLong() const { return m_sleeps > 100 && m_sleptUs > ShiftedClock::hourUs; }

    bool m_isActive, m_simulatesTime;
    bool m_isHeld = false;
    qint64 m_sleeps = 0, m_sleptUs = 0;
};

} // namespace

StepResult Observation::killedAt(const ProgramStep &kill, const ReplyReader &reader) const
{
    const std::size_t index = std::min(std::size_t(kill.point), trace.snapshots().size() - 1);
    const FolderSnapshot &snapshot = trace.snapshots()[index];
    const ProgramEnd &complete = result.runs.constFirst().end;
    StepResult killed{.runs = {},
                      .files = snapshot.files,
                      .op = trace.nextOperation(index),
                      .target = snapshot.next,
                      .timedOut = result.timedOut};
    for (const CrashStateClass &one : classes) {
        if (std::ranges::binary_search(one.snapshots, index))
            killed.contents = one.contents;
    }
    if (snapshot.next)
        killed.call = int(std::ranges::count_if(trace.calls(), [index](const auto &one) { return one.snapshot <= index; })) - 1;
    const ProgramEnd end{.reason = ProgramEnd::Reason::Killed,
                         .output = complete.output.left(kill.isReplyLost ? 0 : snapshot.outputSize),
                         .trace = killed.call ? traceBefore(complete.trace, *killed.call) : complete.trace,
                         .lastReadingUs = complete.lastReadingUs,
                         .assumedTransaction = complete.assumedTransaction};
    killed.runs.append({Exchange::of(kill.entry, kill.request, end.output, end.trace, reader), end});
    return killed;
}

ProgramWorkspace::ProgramWorkspace(ProgramLaunch launch, TracerKind tracer, const Assignment &assignment)
    : m_launch(std::move(launch)), m_tracer(tracer), m_assignment(assignment)
{
}

Result<> ProgramWorkspace::prepare(const QString &folder)
{
    if (auto created = createFolder(folder); !created)
        return created;
    m_folder = QDir(folder).canonicalPath();
    m_file = m_folder + u'/' + requestfile::name;
    m_sandbox = m_launch.sandboxIn(m_folder + QStringLiteral("-private"));
    if (m_tracer == TracerKind::Seccomp) {
        const QString otherLibraries = environmentIn(m_sandbox).value(QStringLiteral("LD_PRELOAD"));
        errno = 0;
        m_preloading = m_clock.preloadEnvironment(otherLibraries);
        if (const int number = errno; m_preloading.isEmpty() && isMachineErrno(number)) // Else some checks would be skipped.
            return startErrorFor(m_launch.commandFor(m_tracer, {}).argv.constFirst(), number);
    }
    return createWorkingDirectory(m_sandbox, m_launch.sourceFolders());
}

Result<FolderState> ProgramWorkspace::createDatabase(Journal journal)
{
    if (const auto created = requestfile::create(m_file, journal, m_assignment.schema, m_assignment.service.has_value());
        !created)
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
    m_clock.setOffsetUs(state.hours * ShiftedClock::hourUs + state.elapsedUs);
    m_zone = state.zone;
    return state.files.write(m_folder);
}

TracedCommand ProgramWorkspace::commandFor(const ProgramStep &step, Patience patience)
{
    TracedCommand command = m_assignment.commandFor(m_launch, m_tracer, step, m_file);
    command.folder = m_folder;
    command.sandbox = m_sandbox;
    // POSIX and Windows both understand this form, in which the sign is reversed.
    command.environment << m_preloading << QStringLiteral("TZ=%1%2").arg(m_zone == 0 ? u"UTC" : u"LOC").arg(-m_zone);
    if (m_needsBytecodeCache)
        command.environment << QStringLiteral("PYTHONPYCACHEPREFIX=%1/.cache/python").arg(m_sandbox.homeFolder());
    command.clock = &m_clock;
    command.checksClock = patience == Patience::Unlimited;
    command.spare = m_tracer == TracerKind::Python ? &m_spare : nullptr;
    command.stop = m_stop;
    command.timeoutMs = m_limits.replyMs;
    if (patience != Patience::Unlimited)
        command.totalMs = patience == Patience::ReplyDue ? m_limits.replyMs : m_limits.blockedMs;
    return command;
}

ProgramRun ProgramWorkspace::runOf(const ProgramStep &step, ProgramEnd end)
{
    for (QStringList *paths : {&end.otherFiles, &end.logs}) {
        paths->replaceInStrings(m_sandbox.workingDirectory() + u'/', QString());
        paths->replaceInStrings(m_sandbox.temporaryFolder(), QStringLiteral("$TMPDIR"));
        paths->replaceInStrings(m_sandbox.homeFolder(), QStringLiteral("~"));
    }
    if (!m_refusal)
        m_refusal = end.refusal;
    m_needsBytecodeCache |= end.lacksBytecode;
    return {Exchange::of(step.entry, step.request, end.output, end.trace, m_replyReader), std::move(end)};
}

/// Copies the files before inspecting them, so that recovery is left to the program's next run.
Result<StepResult> ProgramWorkspace::resultOf(QList<ProgramRun> runs) const
{
    if (isDiskNearlyFull(m_folder)) // The write errors of some programs cannot be seen.
        return Error{ErrorCode::DiskFull, QDir::tempPath(), {}};
    StepResult result{.runs = std::move(runs), .files = FolderState::read(m_folder)};
    const auto contents = result.files.readError() ? *result.files.readError() : requestfile::inspect(m_file);
    if (!contents)
        return contents.error();
    result.contents = *contents;
    return result;
}

bool ProgramWorkspace::shouldRepeat(const StepResult &result) const
{
    return m_limits.repeatsTimeouts && std::ranges::any_of(result.runs, &ProgramEnd::mayBeHostsFault, &ProgramRun::end);
}

Result<Observation> ProgramWorkspace::observe(const ProgramState &state, const ProgramStep &step, Patience patience)
{
    auto seen = observeOnce(state, step, patience);
    if (seen && shouldRepeat(seen->result))
        return observeOnce(state, step, patience);
    return seen;
}

Result<Observation> ProgramWorkspace::observeOnce(const ProgramState &state, const ProgramStep &step, Patience patience)
{
    const bool hasLockWait = step.timedOutLock >= 0;
    if (const auto restored = restore(state); !restored)
        return restored.error();
    Observation seen{ObservedRun(m_folder), {}};
    ImpatientClient client(patience, m_limits);
    PreemptionPoints points;
    IdleConnection idleConnection;
    bool isOverLimit = false, isWriting = false;
    LockContention contention(step.timedOutLock, step.timeouts);
    std::optional<InterceptedSyscall> timedOut;
    TracedCommand command = commandFor(step, hasLockWait ? Patience::ReplyDue : patience);
    command.onSyscall = [&](const InterceptedSyscall &call) {
        if (points.includes(call))
            seen.preemptions << isWriting;
        isWriting = call.holdsWriteLock.value_or(isWriting);
        seen.writes += canFail(call);
        seen.locks += LockContention::canBeRefused(call);
        seen.sleeps += call.kind == SyscallType::Sleep;
        isOverLimit = !seen.trace.record(call);
        const SyscallAction action = isOverLimit                                             ? SyscallAction::Kill
                                     : step.hasIdleConnection && idleConnection.blocks(call) ? SyscallAction::Busy
                                     : hasLockWait                                           ? contention.actionFor(call)
                                                                                             : client.actionFor(call);
        if (action == SyscallAction::Busy && !timedOut)
            timedOut = call;
        return action;
    };
    Result<ProgramEnd> end = runTraced(command);
    if (!end)
        return end.error();
    if (isOverLimit)
        end->reason = ProgramEnd::Reason::WroteTooMuch;
    seen.trace.finish(*end);
    for (const FolderSnapshot &snapshot : seen.trace.snapshots()) {
        if (const auto &error = snapshot.files.readError())
            return *error;
    }
    if (const QString file = m_tracer == TracerKind::Python ? seen.trace.unannouncedChange() : QString(); !file.isEmpty())
        return Error{ErrorCode::CannotHold,
                     {},
                     ProgramText::tr("The program writes in a way that Retry Lab cannot follow (%1).").arg(file)};
    auto result = resultOf({runOf(step, *end)});
    if (!result)
        return result.error();
    seen.result = std::move(*result);
    seen.result.timedOut = timedOut;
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
    auto result = executeOnce(state, step, patience);
    if (result && result->keepsWriteLock && !step.isLockWait()) // Only the full timeout shows a hang.
        return executeOnce(state, step, Patience::ReplyDue);
    if (result && shouldRepeat(*result))
        return executeOnce(state, step, patience);
    return result;
}

Result<StepResult> ProgramWorkspace::executeOnce(const ProgramState &state, const ProgramStep &step, Patience patience)
{
    if (const auto restored = restore(state); !restored)
        return restored.error();
    return step.isRace() ? runRace(step) : step.cut ? cutPower(step) : send(step, patience);
}

Result<StepResult> ProgramWorkspace::send(const ProgramStep &step, Patience patience)
{
    constexpr int kMaxRefusedWrites = 200; // Retrying forever on a full disk is not a failure: it promises nothing.
    ImpatientClient client(patience, m_limits);
    LockContention contention(step.point, step.kind == ProgramStep::Kind::LockTimeout ? step.timeouts : 0);
    ServiceFaultInjector service(step.service, m_clock);
    int calls = 0, writes = 0;
    const auto actionFor = [&](const InterceptedSyscall &call) {
        if (call.kind == SyscallType::ServiceCall)
            return service.nextAction();
        if (step.isLockWait())
            return contention.actionFor(call);
        if (call.kind == SyscallType::FailingStatement)
            return SyscallAction::NoSpace;
        if (!canFail(call))
            return client.actionFor(call);
        const int write = writes++;
        if (step.kind == ProgramStep::Kind::FullDisk)
            return write > kMaxRefusedWrites ? SyscallAction::Kill : SyscallAction::NoSpace;
        return step.kind == ProgramStep::Kind::WriteError && write == step.point ? SyscallAction::NoSpace : SyscallAction::Allow;
    };
    std::optional<InterceptedSyscall> failed;
    std::optional<int> failedIndex;
    WriteLockWatchdog watchdog(step.kind, m_tracer);
    // A lock wait makes thousands of calls, which a busy machine must have time for.
    TracedCommand command = commandFor(step, step.isLockWait() ? Patience::ReplyDue : patience);
    command.failingStatement = step.kind == ProgramStep::Kind::StatementError ? step.point : -1;
    command.onSyscall = [&](const InterceptedSyscall &call) {
        const SyscallAction action = watchdog.actionFor(call, actionFor(call));
        if (!failed && (action == SyscallAction::NoSpace || action == SyscallAction::Busy)) {
            failed = call;
            failedIndex = calls;
        }
        ++calls;
        return action;
    };
    const auto end = runTraced(command);
    if (!end)
        return end.error();
    auto result = resultOf({runOf(step, *end)});
    if (!result)
        return result;
    result->op = failed ? fileOpOf(*failed) : std::nullopt;
    result->call = failedIndex;
    result->target = failed;
    result->timedOut = step.isLockWait() ? failed : std::nullopt;
    result->timeouts = contention.waits();
    result->keepsWriteLock = failed && watchdog.isStuck(*end);
    return result;
}

Result<StepResult> ProgramWorkspace::runRace(const ProgramStep &step)
{

    const bool isSlow = step.kind == ProgramStep::Kind::SlowRace;
    const ProgramStep rival{.request = step.rival, .entry = step.rivalEntry};
    const ProgramRace raced = race({.first = commandFor(step, Patience::ReplyDue),
                                    .second = commandFor(rival, Patience::ReplyDue),
                                    .point = step.point,
                                    .sleeps = m_limits.sleeps,
                                    .stallMs = m_limits.blockedMs,
                                    .outlastsWaits = isSlow,
                                    .onPause = [&] { m_clock.advance(isSlow ? ShiftedClock::hourUs : 0); }});
    for (const Result<ProgramEnd> &end : raced.ends) {
        if (!end)
            return end.error();
    }
    auto result = resultOf({runOf(rival, *raced.ends[1]), runOf(step, *raced.ends[0])});
    if (!result)
        return result;
    result->op = raced.paused ? fileOpOf(*raced.paused) : std::nullopt;
    result->call = raced.pausedCall;
    result->target = raced.paused;
    return result;
}

Result<StepResult> ProgramWorkspace::cutPower(const ProgramStep &step)
{
    if (const auto written = writeState(step.cut->disk, m_folder, requestfile::name); !written)
        return written.error();
    for (const QString &name : step.cut->lostFiles) { // The name may have reached the disk, but not the data.
        QFile file(m_folder + u'/' + name);
        if (!QDir().mkpath(QFileInfo(file).path()) || !file.open(QIODevice::WriteOnly))
            return Error{ErrorCode::CannotCreate, file.fileName(), file.errorString()};
    }
    return resultOf({{{step.request, step.cut->reply}, {.reason = ProgramEnd::Reason::Killed, .trace = step.cut->trace}}});
}

} // namespace retrylab
