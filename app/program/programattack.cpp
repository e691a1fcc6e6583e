#include "program/programattack.h"

#include "program/observedrun.h"
#include "program/programfault.h"
#include "program/programpowercut.h"
#include "program/racethreadpool.h"
#include "program/requestfile.h"
#include "program/sourceline.h"

#include <QMap>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

class ProgramChecker
{
public:
    explicit ProgramChecker(const ProgramAttackOptions &options)
        : m_options(options), m_command(options.command.withoutShim()), m_workspace(makeWorkspace(0)),
          m_observed(m_workspace.folder())
    {
    }
    ProgramReport attack()
    {
        m_report.complete = observe() && testKills() && testEdgeCases() && testRaces() &&
                            (!m_options.cutsPower || testPowerCuts());
        return m_report;
    }

private:
    using Test = std::function<std::optional<ProgramFailure>()>;
    using Locator = std::function<std::optional<SourceLine>()>;

    ProgramWorkspace makeWorkspace(int number) const
    {
        return {m_options.folder + u'/' + QString::number(number), m_command, m_options.stop, m_options.timeoutMs};
    }
    bool canContinue() const { return !m_report.error && !m_report.trouble; }
    bool checkSetup(const Result<> &prepared);
    bool checkRun(const Result<ProgramResult> &result, bool isRetry = true);
    void count(int runs);
    void report(const ProgramFailure &failure);
    bool runConfirmed(const Test &test, const Locator &locate = {});

    bool observe();
    void collectKillCounts(const std::vector<CrashStateClass> &all);
    void findEarlyReply(const std::vector<CrashStateClass> &all);
    bool testKills();
    std::optional<ProgramFailure> retryAt(const CrashStateClass &one, std::size_t snapshot);
    void startRaces();
    bool testEdgeCases();
    std::optional<ProgramFailure> testOtherPayload();
    std::optional<ProgramFailure> testOtherScope();
    std::optional<ProgramFailure> testFullDisk();
    bool testRaces();
    bool testPowerCuts();
    std::optional<ProgramFailure> retryAfterPowerCut(const PowerCutFinding &finding);
    std::optional<SourceLine> lineAt(std::size_t snapshot);
    std::optional<SourceLine> lineWhere(const std::function<bool(const InterceptedSyscall &)> &isTarget);

    const ProgramAttackOptions &m_options;
    const ProgramCommand m_command;
    const ProgramWorkspace m_workspace;
    FolderState m_fresh;
    ObservedRun m_observed;
    int m_locks = 0; ///< Lock requests in the first run. Each is a preemption point for one race.
    ProgramResult m_first;
    QList<Counts> m_killCounts, m_killCountsAfterReply; ///< The row counts that kills can leave.
    ProgramReport m_report;
    RaceThreadPool m_racePool;
};

bool ProgramChecker::checkSetup(const Result<> &prepared)
{
    if (!prepared)
        m_report.error = prepared.error();
    return bool(prepared);
}

/// Counts the run and records any error. Returns false if the attack cannot continue.
bool ProgramChecker::checkRun(const Result<ProgramResult> &result, bool isRetry)
{
    if (!result)
        m_report.error = result.error();
    else if (!result->endedByItself())
        m_report.trouble = {ProgramError::Kind::Ended, result->end, isRetry};
    if (result)
        count(1);
    return canContinue();
}

void ProgramChecker::count(int runs)
{
    m_report.runs += runs;
    if (m_options.progressed)
        m_options.progressed(m_report.runs);
}

void ProgramChecker::report(const ProgramFailure &failure)
{
    m_report.weaknesses.append(failure);
    if (m_options.found)
        m_options.found(failure);
}

/// Races run in the background and may compete for a resource that the checker cannot see, such as a port. So a test that fails
/// while they run is repeated in isolation before it is reported.
bool ProgramChecker::runConfirmed(const Test &test, const Locator &locate)
{
    const bool isBusy = m_racePool.isBusy();
    std::optional<ProgramFailure> failure = test();
    const auto finish = [&] {
        if (failure && locate)
            failure->source = locate();
    };
    if (isBusy && (failure || !canContinue())) {
        m_report.error.reset();
        m_report.trouble.reset();
        m_racePool.runExclusively([&] {
            failure = test();
            finish();
        });
    } else {
        finish();
    }
    if (failure)
        report(*failure);
    return canContinue();
}

/// Runs the program once without faults and records its snapshots.
bool ProgramChecker::observe()
{
    if (!checkSetup(requestfile::create(m_workspace.file(), m_options.journal)))
        return false;
    m_fresh = FolderState::read(m_workspace.folder());
    m_observed = ObservedRun(m_workspace.folder());
    bool isOverLimit = false;
    TracedCommand run = m_workspace.commandFor(m_options.request);
    run.withLocks = true;
    run.onSyscall = [&](const InterceptedSyscall &call) {
        m_locks += call.acquiresLock;
        isOverLimit = !m_observed.record(call);
        return isOverLimit ? SyscallAction::Kill : SyscallAction::Allow;
    };
    Result<ProgramEnd> end = runTraced(run);
    if (end) {
        if (isOverLimit)
            end->reason = ProgramEnd::Reason::WroteTooMuch;
        m_observed.finish(*end);
    }
    const auto first = m_workspace.resultOf(end);
    if (!checkRun(first, false))
        return false;
    m_first = *first;
    m_report.logs = m_first.end.logs;
    using Kind = ProgramError::Kind;
    const auto trouble = !m_first.end.otherFiles.isEmpty() ? std::optional(Kind::OtherFiles)
                         : !m_first.answer                 ? std::optional(Kind::NoAnswer)
                         : m_observed.snapshots().size() <= 2 && m_observed.snapshots().back().files == m_fresh
                             ? std::optional(Kind::NeverWrote)
                             : std::nullopt;
    if (trouble)
        m_report.trouble = {*trouble, m_first.end, false};
    return !trouble;
}

/// Kills already cover these row counts, so the power-cut test skips them.
void ProgramChecker::collectKillCounts(const std::vector<CrashStateClass> &all)
{
    for (const CrashStateClass &one : all) {
        if (!one.contents.intact)
            continue;
        m_killCounts << one.contents.counts;
        if (m_observed.snapshots()[one.snapshots.back()].outputSize >= m_first.answer->end)
            m_killCountsAfterReply << one.contents.counts;
    }
}

/// Finds a reply sent before the commit. An acknowledged client does not retry, so a kill at that point loses the job.
void ProgramChecker::findEarlyReply(const std::vector<CrashStateClass> &all)
{
    if (!m_first.acknowledges())
        return;
    ProgramFailure early{.kind = ProgramAttempt::Kill, .fault = ProgramFault::Lost, .earlierReply = m_first.reply()};
    std::size_t first = m_observed.snapshots().size();
    for (const CrashStateClass &one : all) {
        for (std::size_t snapshot : one.snapshots) {
            if (m_observed.snapshots()[snapshot].outputSize < m_first.answer->end || !one.contents.intact ||
                one.contents.counts.jobs > 0)
                continue;
            ++early.occurrences;
            if (snapshot < first) {
                first = snapshot;
                early.left = early.end = one.contents.counts;
            }
        }
    }
    if (early.occurrences == 0)
        return;
    if (m_first.contents.counts.jobs > 0) // Otherwise the job is missing even without a kill.
        early.nextOp = m_observed.nextOperation(first);
    early.phase = early.nextOp ? ProgramPhase::InTransaction : ProgramPhase::Ended;
    early.source = lineAt(first);
    report(early);
}

/// Retries the request once per crash-state equivalence class, inconsistent classes first.
bool ProgramChecker::testKills()
{
    if (m_first.answer->reply.kind != ReplyKind::New) {
        report({.kind = ProgramAttempt::First,
                .fault = ProgramFault::WrongAnswer,
                .reply = m_first.reply(),
                .end = m_first.contents.counts});
    }
    auto classes = classifyCrashStates(m_observed, m_workspace.folder());
    if (!classes) {
        m_report.error = classes.error();
        return false;
    }
    std::vector<CrashStateClass> &all = *classes;
    m_report.killPoints = int(m_observed.snapshots().size());
    m_report.states = int(all.size());
    collectKillCounts(all);
    findEarlyReply(all);
    if (m_first.contents.counts.jobs == 0) // The program never creates a job, so further tests would show nothing new.
        return false;
    std::stable_partition(all.begin(), all.end(), [](const CrashStateClass &one) { return !one.isConsistent(); });
    for (const CrashStateClass &one : all) {
        if (one.isConsistent()) // Start the races only now, so that they do not delay reporting the likely failures.
            startRaces();
        // A consistent class needs the most recovery at its last snapshot; an inconsistent one is clearest at its first.
        const std::size_t snapshot = one.isConsistent() ? one.snapshots.back() : one.snapshots.front();
        if (!runConfirmed([&] { return retryAt(one, snapshot); }, [&] { return lineAt(snapshot); }))
            return false;
    }
    return true;
}

std::optional<ProgramFailure> ProgramChecker::retryAt(const CrashStateClass &one, std::size_t snapshot)
{
    const auto retry = m_workspace.restoreAndSend(m_observed.snapshots()[snapshot].files, m_options.request);
    if (!checkRun(retry))
        return std::nullopt;
    const auto fault = faultAfterRetry(one.contents, m_first.reply(), *retry);
    // A fault that affects every new request is already reported for the first run's final state.
    const bool matchesFirstRun = one.contents.counts == kNoRows && retry->contents == m_first.contents &&
                                 retry->reply() == m_first.reply();
    if (!fault || matchesFirstRun)
        return std::nullopt;
    return ProgramFailure{.kind = ProgramAttempt::Kill,
                          .fault = *fault,
                          .occurrences = int(one.snapshots.size()),
                          .phase = m_observed.nextOperation(snapshot) ? one.phaseAt(snapshot) : ProgramPhase::Ended,
                          .nextOp = m_observed.nextOperation(snapshot),
                          .left = one.contents.counts,
                          .reply = retry->reply(),
                          .end = retry->contents.counts};
}

/// Reuses the ID with another payload or scope, fills the disk, and retries without the records (reported, never a failure).
bool ProgramChecker::testEdgeCases()
{
    if (!runConfirmed([this] { return testOtherPayload(); }) || !runConfirmed([this] { return testOtherScope(); }) ||
        !runConfirmed([this] { return testFullDisk(); }))
        return false;
    return runConfirmed([this]() -> std::optional<ProgramFailure> {
        if (!checkSetup(m_observed.snapshots().back().files.write(m_workspace.folder())) ||
            !checkSetup(requestfile::deleteRecords(m_workspace.file())))
            return std::nullopt;
        if (const auto result = m_workspace.send(m_options.request); checkRun(result)) {
            m_report.withoutRecords = result->reply();
            m_report.afterRecords = result->contents.counts;
        }
        return std::nullopt;
    });
}

std::optional<ProgramFailure> ProgramChecker::testOtherPayload()
{
    Request other = m_options.request;
    other.payload += QStringLiteral(" 2");
    const auto result = m_workspace.restoreAndSend(m_observed.snapshots().back().files, other);
    if (!checkRun(result))
        return std::nullopt;
    const Counts left = m_first.contents.counts, end = result->contents.counts;
    ProgramFailure one{.kind = ProgramAttempt::OtherPayload, .left = left, .reply = result->reply(), .end = end};
    if (end.jobs > left.jobs)
        one.fault = ProgramFault::Duplicate;
    else if (!result->answer || result->answer->reply.kind != ReplyKind::PayloadConflict)
        one.fault = result->acknowledges() ? ProgramFault::Lost : ProgramFault::NoAnswer;
    else
        return std::nullopt;
    return one;
}

std::optional<ProgramFailure> ProgramChecker::testOtherScope()
{
    Request other = m_options.request;
    other.scope += QStringLiteral("-2");
    const auto result = m_workspace.restoreAndSend(m_observed.snapshots().back().files, other);
    if (!checkRun(result))
        return std::nullopt;
    const Counts left = m_first.contents.counts, end = result->contents.counts;
    ProgramFailure one{.kind = ProgramAttempt::OtherScope, .left = left, .reply = result->reply(), .end = end};
    if (end.jobs <= left.jobs)
        one.fault = result->acknowledges() ? ProgramFault::Lost : ProgramFault::NotApplied;
    else if (!result->answer || result->answer->reply.kind != ReplyKind::New)
        one.fault = result->answer ? ProgramFault::WrongAnswer : ProgramFault::NoAnswer;
    else
        return std::nullopt;
    return one;
}

/// Fails every write with ENOSPC to catch a false acknowledgement. Retrying forever is not a failure: it promises nothing.
std::optional<ProgramFailure> ProgramChecker::testFullDisk()
{
    constexpr int kMaxRefusedWrites = 200;
    int refused = 0;
    TracedCommand run = m_workspace.commandFor(m_options.request);
    run.timeoutMs = std::min(run.timeoutMs, 2000);
    run.onSyscall = [&refused](const InterceptedSyscall &call) {
        const bool writes = call.kind == InterceptedSyscall::Kind::Write || call.kind == InterceptedSyscall::Kind::Resize;
        return !writes ? SyscallAction::Allow : ++refused > kMaxRefusedWrites ? SyscallAction::Kill : SyscallAction::NoSpace;
    };
    if (!checkSetup(m_fresh.write(m_workspace.folder())))
        return std::nullopt;
    const auto result = m_workspace.resultOf(runTraced(run));
    if (!result || result->end.reason == ProgramEnd::Reason::Stopped) {
        checkRun(result);
        return std::nullopt;
    }
    count(1);
    if (!result->acknowledges() || !result->contents.intact || result->contents.counts.jobs > 0)
        return std::nullopt;
    return ProgramFailure{.kind = ProgramAttempt::FullDisk, .fault = ProgramFault::Lost, .reply = result->reply()};
}

/// Starts the races in the background, unless they have already started.
void ProgramChecker::startRaces()
{
    if (!m_options.withRaces || m_racePool.hasStarted())
        return;
    constexpr int kMaxThreads = 4;
    std::vector<ProgramWorkspace> workspaces;
    for (int i = 1; i < std::min(int(std::thread::hardware_concurrency()), kMaxThreads); ++i)
        workspaces.push_back(makeWorkspace(i));
    m_racePool.start(
        [this](const ProgramWorkspace &workspace, int lock) { return workspace.runRace(m_fresh, m_options.request, lock); },
        m_locks, workspaces);
}

/// Tests one interleaving per lock request: the first process is paused before that request while the second runs.
bool ProgramChecker::testRaces()
{
    startRaces();
    QMap<ProgramFault, qsizetype> known;
    for (int lock = 0; m_options.withRaces && lock < m_locks; ++lock) {
        auto outcome = m_racePool.resultOf(lock, m_workspace);
        const auto fault = [&]() -> std::optional<ProgramFault> {
            m_report.error.reset();
            m_report.trouble.reset();
            if (!outcome) {
                m_report.error = outcome.error();
                return std::nullopt;
            }
            count(outcome->runs);
            for (const ProgramResult &one : outcome->both) {
                if (!one.endedByItself())
                    m_report.trouble = {ProgramError::Kind::Ended, one.end, true};
            }
            return canContinue() ? faultAfterRace(*outcome) : std::nullopt;
        };
        std::optional<ProgramFault> found = fault();
        if (const auto same = found ? known.constFind(*found) : known.cend(); same != known.cend()) {
            ++m_report.weaknesses[*same].occurrences;
            ++m_report.interleavings;
            continue;
        }
        std::optional<SourceLine> source;
        if (found || !canContinue()) {
            m_racePool.runExclusively([&] { // Confirm in isolation, as in runConfirmed().
                outcome = m_workspace.runRace(m_fresh, m_options.request, lock);
                found = fault();
                int before = lock;
                if (found && !known.contains(*found))
                    source = lineWhere([&before](const InterceptedSyscall &call) { return call.acquiresLock && before-- == 0; });
            });
        }
        if (!canContinue())
            return false;
        ++m_report.interleavings;
        if (!found)
            continue;
        if (known.contains(*found)) {
            ++m_report.weaknesses[known[*found]].occurrences;
            continue;
        }
        known.insert(*found, m_report.weaknesses.size());
        report({.kind = ProgramAttempt::Race,
                .fault = *found,
                .occurrences = 1,
                .source = source,
                .earlierReply = outcome->both[1].reply(),
                .reply = outcome->both[0].reply(),
                .isRetried = outcome->isRetried,
                .end = outcome->end.counts});
    }
    return true;
}

/// Replays the first run's file operations in the disk model and tests the states that a power cut can leave.
bool ProgramChecker::testPowerCuts()
{
    const PowerCuts cuts = simulatePowerCuts(
        {.run = m_observed,
         .replyEnd = m_first.acknowledges() ? std::optional(m_first.answer->end) : std::nullopt,
         .end = m_first.contents,
         .killCounts = m_killCounts,
         .killCountsAfterReply = m_killCountsAfterReply,
         .stop = m_options.stop});
    m_report.power = {cuts.isSupported, cuts.cutPoints, cuts.states, cuts.mayUndo};
    if (cuts.stopped)
        m_report.trouble.emplace().end.reason = ProgramEnd::Reason::Stopped;
    for (const PowerCutFinding &finding : cuts.findings) {
        const auto failure = canContinue() ? retryAfterPowerCut(finding) : std::nullopt;
        const bool isReported = failure && std::ranges::any_of(m_report.weaknesses, [&](const auto &other) {
                                    return other.kind == failure->kind && other.fault == failure->fault &&
                                           other.earlierReply == failure->earlierReply;
                                });
        if (failure && !isReported)
            report(*failure);
    }
    return canContinue();
}

/// Retries only if the file is intact and the client had no reply.
std::optional<ProgramFailure> ProgramChecker::retryAfterPowerCut(const PowerCutFinding &finding)
{
    const Counts counts = finding.contents.counts;
    ProgramFailure failure{.kind = ProgramAttempt::PowerCut,
                           .fault = !finding.contents.intact ? ProgramFault::Corrupt
                                    : counts.jobs == 0       ? ProgramFault::Lost
                                                             : ProgramFault::Half,
                           .earlierReply = finding.afterReply ? m_first.reply() : std::nullopt,
                           .left = counts,
                           .end = counts,
                           .power = finding.loss};
    if (finding.afterReply || !finding.contents.intact)
        return failure;
    const auto written = writeState(finding.disk, m_workspace.folder(), requestfile::name);
    if (!checkSetup(written ? Result<>(Done{}) : written.error()))
        return std::nullopt;
    const auto retry = m_workspace.send(m_options.request);
    const auto fault = checkRun(retry) ? faultAfterRetry(finding.contents, m_first.reply(), *retry) : std::nullopt;
    if (!fault)
        return std::nullopt;
    failure.fault = *fault;
    failure.reply = retry->reply();
    failure.end = retry->contents.counts;
    return failure;
}

/// The source line of the last system call made in this snapshot.
std::optional<SourceLine> ProgramChecker::lineAt(std::size_t snapshot)
{
    const auto &calls = m_observed.calls();
    if (!m_observed.snapshots()[snapshot].next)
        return std::nullopt;
    auto before = std::ranges::count_if(calls, [snapshot](const ProgramCall &one) { return one.snapshot <= snapshot; });
    return lineWhere([&before](const InterceptedSyscall &) { return --before == 0; });
}

/// Repeats the run on a new file and sends SIGABRT at the matching call, so that Python's faulthandler prints a traceback.
std::optional<SourceLine> ProgramChecker::lineWhere(const std::function<bool(const InterceptedSyscall &)> &isTarget)
{
    const bool isPython = std::ranges::any_of(
        m_observed.snapshots(), [](const FolderSnapshot &one) { return one.next && one.next->executable.contains(u"python"); });
    if (!isPython || !checkSetup(m_fresh.write(m_workspace.folder())))
        return std::nullopt;
    TracedCommand run = m_workspace.commandFor(m_options.request);
    run.withLocks = true;
    run.extraEnvironment = {QByteArrayLiteral("PYTHONFAULTHANDLER=1")};
    run.onSyscall = [&](const InterceptedSyscall &call) { return isTarget(call) ? SyscallAction::Abort : SyscallAction::Allow; };
    const auto end = runTraced(run);
    ++m_report.runs;
    return end && end->reason == ProgramEnd::Reason::Killed ? pythonLine(end->errorOutput) : std::nullopt;
}

} // namespace

ProgramReport attackProgram(const ProgramAttackOptions &options)
{
    return ProgramChecker(options).attack();
}

} // namespace retrylab
