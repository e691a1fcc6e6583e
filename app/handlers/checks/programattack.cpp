#include "handlers/checks/programattack.h"

#include "handlers/checks/checkrunner.h"
#include "handlers/tracing/shiftedclock.h"
#include "support/base/logging.h"
#include "support/platform/startfailure.h"

#include <QElapsedTimer>

#include <algorithm>

namespace retrylab {

namespace {

class ProgramChecker
{
public:
    /// `untracedReason` explains TracerKind::None.
    ProgramChecker(const ProgramAttackOptions &options, const ProgramLaunch &launch, TracerKind tracer, QString untracedReason)
        : m_options(options), m_untracedReason(std::move(untracedReason)), m_report(*options.assignment)
    {
        m_report.tracer = tracer;
        m_report.setResult({.check = ProgramCheck::PowerCut, .isStrict = options.requiresStrictDurability});
        m_report.cutsPower = options.cutsPower && options.checks.contains(ProgramCheck::PowerCut);
        for (int i = 0; i < options.threads; ++i) {
            m_workspaces.emplace_back(launch, tracer, *options.assignment);
            m_workspaces.back().setStopToken(options.stop);
            m_workspaces.back().setLimits({.replyMs = options.timeoutMs, .repeatsTimeouts = options.repeatsTimeouts});
        }
    }

    ProgramReport run()
    {
        Result<> result = prepareWorkspaces();
        if (result)
            result = observeFirstRequest();
        if (result && !m_report.trouble)
            result = runChecks();
        if (!result)
            m_report.error = result.error();
        if (m_options.stop.stop_requested() && !m_report.complete)
            m_report.trouble.emplace().end.reason = ProgramEnd::Reason::Stopped;
        m_report.runs = m_cache.runs();
        for (const ProgramWorkspace &workspace : m_workspaces)
            m_report.refusal = m_report.refusal ? m_report.refusal : workspace.refusal();
        return m_report;
    }

private:
    using Status = CheckResult::Status;
    using Reason = CheckResult::Reason;
    using Patience = ProgramWorkspace::Patience;

    bool hasPassed(ProgramCheck check) const { return m_report.resultOf(check).status == Status::Passed; }
    const ProgramRun &firstRun() const { return m_first->result.runs.constFirst(); }
    Result<> prepareWorkspaces();
    Result<> observeFirstRequest();
    void learnReplyForm();
    bool touches(const QString &filePart) const;
    QList<ProgramCheck> brokenChecks() const;
    std::optional<ProgramCheck> checkThatShowed(const ProgramFailure &failure) const;
    void moveShrunkFailures(CheckResult &outcome);
    void publish(const CheckResult &result);
    Result<PowerCuts> powerCutsAfter(HistoryRunner &observer, const ProgramHistory &prefix, const Request &request) const;
    std::optional<ProgramError> troubleInFirstRun() const;
    Result<> runChecks();
    std::optional<CheckResult> skipped(ProgramCheck check) const;
    CheckResult withoutVacuousPass(const CheckResult &result) const;
    Result<QList<PlannedHistory>> planPowerCuts(HistoryRunner &observer, const QList<Request> &requests);
    Result<CheckResult> runPowerCuts(CheckRunner &runner, const QList<PlannedHistory> &histories);
    Result<> retryWithoutRecords();

    const ProgramAttackOptions &m_options;
    QString m_untracedReason;
    std::deque<ProgramWorkspace> m_workspaces;
    StepCache m_cache;
    FolderState m_empty;
    std::shared_ptr<const Observation> m_first;
    QStringList m_unmodelledFiles;
    std::optional<CommitSettings> m_commitSettings;
    bool m_needsSoleConnection = false;
    ProgramReport m_report;
};

Result<> ProgramChecker::prepareWorkspaces()
{
    for (std::size_t i = 0; i < m_workspaces.size(); ++i) {
        const QString name = QStringLiteral("/%1-%2").arg(int(m_report.tracer)).arg(i);
        if (auto created = m_workspaces[i].prepare(m_options.folder + name); !created)
            return created;
    }
    return Done{};
}

/// Runs the example once, to see whether the program can be tested and how long it takes.
Result<> ProgramChecker::observeFirstRequest()
{
    const auto empty = m_workspaces.front().createDatabase(m_options.journal);
    if (!empty)
        return empty.error();
    m_empty = *empty;
    QElapsedTimer timer;
    for (const bool usesClock : {true, false}) {
        timer.start();
        const auto seen = m_cache.observe(m_workspaces.front(), {m_empty}, m_options.assignment->stepFor(m_options.request),
                                          Patience::Unlimited);
        if (!seen)
            return seen.error();
        m_first = *seen;
        if (!usesClock || m_report.tracer != TracerKind::Seccomp || firstRun().end.readsShiftedClock ||
            !firstRun().endedByItself() || !firstRun().end.otherFiles.isEmpty())
            break;
        // The preloaded library has no effect, or the program refuses to start with it.
        m_cache.clear();
        for (ProgramWorkspace &workspace : m_workspaces)
            workspace.disablePreloading();
    }
    // A slow program or a busy machine gets more time.
    const int firstMs = int(std::min<qint64>(timer.elapsed(), m_options.timeoutMs / 4));
    const RunLimits limits{m_options.timeoutMs + 10 * firstMs, 3000 + 20 * firstMs, m_first->sleeps, m_options.repeatsTimeouts};
    for (ProgramWorkspace &workspace : m_workspaces)
        workspace.setLimits(limits);
    learnReplyForm();
    m_report.trouble = troubleInFirstRun();
    if (m_report.trouble)
        m_report.trouble->usesFile = touches(requestfile::name) || m_first->result.files != m_empty;
    m_report.logs = firstRun().end.logs;
    if (!m_report.trouble && m_report.tracer != TracerKind::None) {
        m_report.killPoints = int(m_first->trace.snapshots().size());
        m_report.states = int(m_first->classes.size());
    }
    return Done{};
}

void ProgramChecker::learnReplyForm()
{
    const auto &calls = m_first->trace.calls();
    const auto fileUse = std::ranges::find_if(calls,
                                              [](const ProgramCall &one) { return one.call.file.startsWith(requestfile::name); });
    for (ProgramWorkspace &workspace : m_workspaces)
        workspace.setReplyReader({firstRun().end.output, fileUse == calls.end() ? 0 : fileUse->call.outputSize});
}

/// Whether the first run used a file with this text in its name.
bool ProgramChecker::touches(const QString &filePart) const
{
    return std::ranges::any_of(m_first->trace.calls(),
                               [&filePart](const ProgramCall &one) { return one.call.file.contains(filePart); });
}

std::optional<ProgramError> ProgramChecker::troubleInFirstRun() const
{
    using Kind = ProgramError::Kind;
    const ProgramRun &first = firstRun();
    if (!first.endedByItself())
        return ProgramError{Kind::Ended, first.end};
    if (first.exchange.reply && m_first->trace.snapshots().size() <= 2 && m_first->result.files == m_empty)
        return ProgramError{Kind::NeverWrote, first.end};
    if (!first.end.otherFiles.isEmpty())
        return ProgramError{Kind::OtherFiles, first.end};
    if (!first.exchange.hasResult())
        return ProgramError{Kind::NoAnswer, first.end};
    return std::nullopt;
}

Result<> ProgramChecker::runChecks()
{
    constexpr int kMaxHangs = 3; // One hang must not cost the other stages, but each takes a whole timeout.
    const bool canWait = firstRun().end.readsShiftedClock;
    HistoryRunner observer(m_workspaces.front(), m_cache, m_empty, canWait);
    HistoryPlanner planner(observer, {m_options.request, m_options.seed, canWait, m_options.assignment});
    // A commit across attached databases stores the absolute path of its super-journal in each journal.
    const bool hasSuperJournal = touches(QStringLiteral("-mj"));
    CheckRunner runner(m_workspaces, m_cache, {m_empty, canWait, hasSuperJournal, m_options.keepsHistories, m_options.stop});
    for (const ProgramCheck check : m_options.assignment->checksInRunOrder()) {
        if (m_options.stop.stop_requested() || runner.hangCount() >= kMaxHangs)
            return Done{};
        QElapsedTimer timer;
        timer.start();
        std::optional<CheckResult> outcome = skipped(check);
        if (!outcome) {
            const auto histories = check == ProgramCheck::PowerCut
                                       ? planPowerCuts(observer, planner.powerCutRequests(brokenChecks()))
                                       : planner.historiesFor(check, brokenChecks());
            auto result = !histories                        ? histories.error()
                          : check == ProgramCheck::PowerCut ? runPowerCuts(runner, *histories)
                                                            : runner.run(check, *histories);
            if (!result)
                return result.error();
            result->limitedBy = planner.limitedBy();
            moveShrunkFailures(*result);
            outcome = withoutVacuousPass(*result);
        }
        if (check == ProgramCheck::PowerCut && m_report.power) {
            outcome->mayUndo = m_report.power->mayUndo;
            outcome->isUndoUndecided = m_report.power->isUndoUndecided;
            outcome->settings = m_commitSettings;
        }
        outcome->warnings.removeIf([known = m_report.warnings()](ProgramWarning one) { return known.contains(one); });
        outcome->elapsedMs = timer.elapsed();
        outcome->isStrict = m_report.resultOf(check).isStrict;
        publish(*outcome);
    }
    if (m_report.checks.constFirst().status != Status::Passed || m_options.stop.stop_requested() || runner.hangCount() > 0)
        return Done{};
    // It is only for information, and a program need not have records.
    if (auto retried = m_options.assignment->service ? Done{} : retryWithoutRecords();
        !retried && (retried.error().isMachineProblem() || isMachineStartFailure(retried.error())))
        return retried;
    m_report.complete = std::ranges::none_of(m_report.checks, &CheckResult::isUndecided);
    return Done{};
}

void ProgramChecker::publish(const CheckResult &result)
{
    qCDebug(checkerLog) << programCheckId(result.check)
                        << (result.status == Status::Passed   ? "passed"
                            : result.status == Status::Failed ? "failed"
                                                              : "not run")
                        << "after" << result.histories << "histories";
    m_report.setResult(result);
    m_report.interleavings = m_report.resultOf(ProgramCheck::Race).histories;
    if (m_options.checked)
        m_options.checked(result);
}

QList<ProgramCheck> ProgramChecker::brokenChecks() const
{
    QList<ProgramCheck> broken;
    for (const CheckResult &result : m_report.checks) {
        if (result.status == Status::Failed || result.reason == Reason::Prerequisite || result.isUndecided())
            broken << result.check;
    }
    return broken;
}

/// An earlier check of an assignment with a service that has violated the same property, also without a fault.
std::optional<ProgramCheck> ProgramChecker::checkThatShowed(const ProgramFailure &failure) const
{
    if (!m_options.assignment->service || !failure.needsNoFault)
        return std::nullopt;
    for (const ProgramFailure &earlier : m_report.failures()) {
        if (earlier.violation.fault == failure.violation.fault && !earlier.cause().step.isFault())
            return earlier.check;
    }
    return std::nullopt;
}

/// A failure that no longer needs the faults of its check belongs to an earlier one.
void ProgramChecker::moveShrunkFailures(CheckResult &outcome)
{
    for (ProgramFailure failure : std::exchange(outcome.failures, {})) {
        CheckResult target = m_report.resultOf(checkThatShowed(failure).value_or(failure.fittingCheck()));
        if (target.status == Status::NotRun) {
            outcome.failures << failure;
            continue;
        }
        failure.check = outcome.prerequisite = target.check;
        failure.needsNoFault = false;
        if (std::exchange(target.status, Status::Failed) == Status::Passed) {
            target.failures << failure;
            target.warnings.clear();
            publish(target);
        }
    }
    if (outcome.status == Status::Failed && outcome.failures.isEmpty())
        outcome = {outcome.check, Status::NotRun, Reason::Prerequisite, outcome.prerequisite};
}

std::optional<CheckResult> ProgramChecker::skipped(ProgramCheck check) const
{
    if (!m_options.checks.contains(check) || (check == ProgramCheck::PowerCut && !m_options.cutsPower))
        return CheckResult{check, Status::NotRun, Reason::NotRequested};
    if (needsTracer(check) && m_report.tracer == TracerKind::None)
        return CheckResult{.check = check, .reason = Reason::NotTraced, .detail = m_untracedReason};
    if (needsShiftedClock(check) && !firstRun().end.readsShiftedClock)
        return CheckResult{.check = check, .reason = Reason::NoClock, .detail = m_untracedReason};
    for (const ProgramCheck earlier :
         m_options.testsEveryRule ? m_options.assignment->prerequisitesWithinRule(check) : prerequisitesOf(check)) {
        const CheckResult &result = m_report.resultOf(earlier);
        if (result.status != Status::Passed && result.reason != Reason::NoClock)
            return CheckResult{check, Status::NotRun, Reason::Prerequisite,
                               result.reason == Reason::Prerequisite ? result.prerequisite : earlier};
    }
    return std::nullopt;
}

/// A check that had nothing to test counts as not run.
CheckResult ProgramChecker::withoutVacuousPass(const CheckResult &result) const
{
    if (result.status != Status::Passed)
        return result;
    if (result.histories == 0 && !result.limitedBy.isEmpty() && result.check != ProgramCheck::PowerCut)
        return {result.check, Status::NotRun, Reason::Prerequisite, std::ranges::min(result.limitedBy)};
    if (result.check != ProgramCheck::PowerCut)
        return result.histories > 0 ? result : CheckResult{result.check, Status::NotRun, Reason::NoFaultPoints};
    if (!m_report.power || !m_report.power->isSupported)
        return {.check = result.check, .reason = Reason::NoDiskModel, .detail = m_unmodelledFiles.join(QStringLiteral(", "))};
    if (m_needsSoleConnection)
        return {result.check, Status::NotRun, Reason::NeedsSoleConnection};
    // The states that a kill can also leave were left to that check.
    return hasPassed(ProgramCheck::Kill) ? result
                                         : CheckResult{result.check, Status::NotRun, Reason::Prerequisite, ProgramCheck::Kill};
}

Result<PowerCuts> ProgramChecker::powerCutsAfter(HistoryRunner &observer, const ProgramHistory &prefix,
                                                 const Request &request) const
{
    bool usesWal = touches(requestfile::walName);
    const auto simulate = [&](bool hasIdleConnection) -> Result<PowerCuts> {
        const auto seen = observer.observeAfter(prefix, {.request = request, .hasIdleConnection = hasIdleConnection});
        if (!seen)
            return seen.error();
        usesWal |= std::ranges::any_of((*seen)->trace.calls(),
                                       [](const ProgramCall &one) { return one.call.file == requestfile::walName; });
        const ProgramEnd &end = (*seen)->result.runs.constFirst().end;
        const auto answer = m_workspaces.front().replyReader().read(end.output);
        return answer ? simulatePowerCuts((*seen)->trace, end.trace, *answer, (*seen)->classes,
                                          m_options.requiresStrictDurability, m_options.stop)
                      : PowerCuts();
    };
    auto cuts = simulate(false);
    if (!cuts || !cuts->isSupported || !usesWal)
        return cuts; // With a rollback journal, an idle connection holds no lock.
    auto shared = simulate(true);
    if (!shared)
        return shared;
    for (PowerCutFinding &finding : shared->findings)
        finding.hasIdleConnection = true;
    cuts->needsSoleConnection = !shared->isSupported;
    cuts->findings += shared->findings;
    cuts->cutPoints += shared->cutPoints;
    cuts->states += shared->states;
    return cuts;
}

/// One history for each state that a power cut during one of the requests can leave and a kill cannot.
Result<QList<PlannedHistory>> ProgramChecker::planPowerCuts(HistoryRunner &observer, const QList<Request> &requests)
{
    const auto losesEveryJob = [this](const PowerCutFinding &one) {
        return one.reply && (!one.counts || one.counts->jobs == 0) &&
               (m_options.requiresStrictDurability || !one.restoresJournal);
    };
    ProgramPower &power = m_report.power.emplace();
    QList<PlannedHistory> all;
    ProgramHistory prefix;
    for (const Request &request : requests) {
        const auto found = powerCutsAfter(observer, prefix, request);
        if (!found)
            return found.error();
        const PowerCuts &cuts = *found;
        m_unmodelledFiles = cuts.unsupportedFiles;
        m_commitSettings = cuts.settings;
        m_needsSoleConnection |= cuts.needsSoleConnection;
        power = {cuts.isSupported, power.cutPoints + cuts.cutPoints, power.states + cuts.states};
        QList<PowerCutFinding> findings = cuts.findings;
        if (m_options.keepsHistories && prefix.isEmpty() && cuts.harmless)
            findings << *cuts.harmless;
        for (const PowerCutFinding &finding : std::as_const(findings)) {
            const ProgramStep cut{
                .kind = ProgramStep::Kind::PowerCut, .request = request, .cut = std::make_shared<const PowerCutFinding>(finding)};
            all.append({prefix + ProgramHistory{cut, {.request = request}} + prefix});
        }
        if (!cuts.isSupported || std::ranges::any_of(findings, losesEveryJob))
            break;
        prefix.append({.request = request});
    }
    return all;
}

/// Under the lenient rule, the histories that only the strict rule has are run too, but their failures only set `mayUndo`.
Result<CheckResult> ProgramChecker::runPowerCuts(CheckRunner &runner, const QList<PlannedHistory> &histories)
{
    const auto restoresJournal = [](const ProgramStep &step) { return step.cut && step.cut->restoresJournal; };
    QList<PlannedHistory> required, strictOnly;
    for (const PlannedHistory &history : histories)
        (!m_options.requiresStrictDurability && std::ranges::any_of(history.steps, restoresJournal) ? strictOnly : required)
            << history;
    auto result = runner.run(ProgramCheck::PowerCut, required);
    if (!result)
        return result;
    m_report.power->mayUndo = std::ranges::any_of(result->failures, [&](const ProgramFailure &one) {
        return std::ranges::any_of(one.steps, restoresJournal, &ExecutedStep::step);
    });
    if (result->status == Status::Passed && !strictOnly.isEmpty()) {
        auto strict = CheckRunner(runner).run(ProgramCheck::PowerCut, strictOnly); // A copy, so that hangs do not count.
        if (!strict)
            return strict;
        m_report.power->mayUndo = strict->status == Status::Failed;
        m_report.power->isUndoUndecided = strict->status == Status::NotRun;
    }
    return result;
}

Result<> ProgramChecker::retryWithoutRecords()
{
    ProgramWorkspace &workspace = m_workspaces.front();
    const auto files = workspace.withoutRecords(m_first->result.files);
    const auto result = files ? m_cache.execute(workspace, {*files}, {.request = m_options.request}, Patience::MayBeBlocked)
                              : files.error();
    if (!result)
        return result.error();
    m_report.withoutRecords = result->runs.constFirst().exchange.reply;
    m_report.afterRecords = result->contents.counts();
    return Done{};
}

ProgramReport testUnderFirstSuitableTracer(const ProgramAttackOptions &options, ProgramLaunch &launch,
                                           const QString &runnerFolder)
{
    ProgramReport report(*options.assignment);
    QStringList reasons; // Why each tracer so far could not follow the program.
    for (const TracerKind tracer : options.tracers) {
        if (tracer == TracerKind::Python && !launch.python())
            continue;
        qCDebug(checkerLog) << "testing with"
                            << (tracer == TracerKind::Python    ? "the Python runner"
                                : tracer == TracerKind::Seccomp ? "seccomp"
                                                                : "no tracer");
        const auto ready = tracer == TracerKind::Python ? launch.installRunner(runnerFolder, options.stop) : Done{};
        if (ready)
            report = ProgramChecker(options, launch, tracer, tracer == TracerKind::None ? reasons.join(u' ') : QString()).run();
        else
            report.error = ready.error();
        if (!report.error || report.error->code != ErrorCode::CannotHold)
            break;
        reasons << report.error->detail;
    }
    if (launch.python() && options.tracers.startsWith(TracerKind::Python))
        report.fallbackReason = reasons.value(0);
    return report;
}

/// Only the Python runner can supply the services.
ProgramReport testWithService(const ProgramAttackOptions &options, ProgramLaunch &launch, const QString &runnerFolder)
{
    ProgramReport report(*options.assignment);
    if (const auto ready = launch.installRunner(runnerFolder, options.stop); ready) {
        options.assignment->adapt(launch);
        launch.startClockAt(serviceTestStart());
        report = ProgramChecker(options, launch, TracerKind::Python, {}).run();
    } else {
        report.error = ready.error();
    }
    if (report.error && report.error->code == ErrorCode::CannotHold)
        report.trouble = ProgramError{
            .kind = ProgramError::Kind::NotFollowed, .end = {}, .reason = std::exchange(report.error, {})->detail};
    if (report.trouble)
        report.trouble->returnsReply = true;
    return report;
}

} // namespace

ProgramReport attackProgram(const ProgramAttackOptions &options)
{
    ProgramReport report(*options.assignment);
    auto launch = ProgramLaunch::prepare(options.command);
    if (!launch) {
        report.error = launch.error();
        return report;
    }
    const QString runnerFolder = options.folder + QStringLiteral("/runner");
    if (options.assignment->service)
        return testWithService(options, *launch, runnerFolder);
    report = testUnderFirstSuitableTracer(options, *launch, runnerFolder);
    if (!report.trouble || report.trouble->usesFile)
        return report;
    if (const auto callsFunction = launch->callSubmitFunction(runnerFolder); !callsFunction) {
        report.error = callsFunction.error();
    } else if (*callsFunction) {
        ProgramAttackOptions inNewFolder = options;
        inNewFolder.folder += QStringLiteral("/function");
        report = testUnderFirstSuitableTracer(inNewFolder, *launch, runnerFolder);
        report.callsFunction = true;
        if (const auto skipped = launch->skippedStatements(); skipped)
            report.skipped = *skipped;
        else
            report.error = skipped.error();
        if (report.trouble)
            report.trouble->returnsReply = true;
    }
    return report;
}

} // namespace retrylab
