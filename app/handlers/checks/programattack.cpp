#include "handlers/checks/programattack.h"

#include "handlers/checks/checkrunner.h"

#include <QElapsedTimer>
#include <QThread>

#include <algorithm>

namespace retrylab {

namespace {

class ProgramChecker
{
public:
    /// `untracedReason` explains TracerKind::None.
    ProgramChecker(const ProgramAttackOptions &options, const ProgramLaunch &launch, TracerKind tracer, QString untracedReason)
        : m_options(options), m_untracedReason(std::move(untracedReason))
    {
        constexpr int kMaxThreads = 4;
        m_report.tracer = tracer;
        for (int i = 0; i < std::clamp(QThread::idealThreadCount(), 1, kMaxThreads); ++i) {
            m_workspaces.emplace_back(
                QStringLiteral("%1/%2-%3").arg(options.folder, QString::number(int(tracer)), QString::number(i)), launch, tracer);
            m_workspaces.back().setStopToken(options.stop);
            m_workspaces.back().setLimits({.replyMs = options.timeoutMs});
        }
    }

    ProgramReport run()
    {
        Result<> result = observeFirstRequest();
        if (result && !m_report.trouble)
            result = runChecks();
        if (!result)
            m_report.error = result.error();
        if (m_options.stop.stop_requested() && !m_report.complete)
            m_report.trouble.emplace().end.reason = ProgramEnd::Reason::Stopped;
        m_report.runs = m_cache.runs();
        return m_report;
    }

private:
    using Status = CheckResult::Status;
    using Reason = CheckResult::Reason;
    using Patience = ProgramWorkspace::Patience;

    bool hasPassed(ProgramCheck check) const { return m_report.resultOf(check).status == Status::Passed; }
    const ProgramRun &firstRun() const { return m_first->result.runs.constFirst(); }
    Result<> observeFirstRequest();
    void learnReplyForm();
    bool hasSuperJournal() const;
    std::optional<ProgramError> troubleInFirstRun() const;
    Result<> runChecks();
    std::optional<CheckResult> skipped(ProgramCheck check) const;
    CheckResult withoutVacuousPass(const CheckResult &result) const;
    QList<PlannedHistory> planPowerCuts();
    void retryWithoutRecords();

    const ProgramAttackOptions &m_options;
    QString m_untracedReason;
    std::deque<ProgramWorkspace> m_workspaces;
    StepCache m_cache;
    FolderState m_empty;
    std::shared_ptr<const Observation> m_first;
    QStringList m_unmodelledFiles;
    ProgramReport m_report;
};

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
        const auto seen = m_cache.observe(m_workspaces.front(), {m_empty}, {.request = m_options.request}, Patience::Unlimited);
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
    const int firstMs = int(timer.elapsed());
    const RunLimits limits{m_options.timeoutMs + 10 * firstMs, 3000 + 20 * firstMs, m_first->sleeps};
    for (ProgramWorkspace &workspace : m_workspaces)
        workspace.setLimits(limits);
    learnReplyForm();
    m_report.trouble = troubleInFirstRun();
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

/// A commit across attached databases stores the absolute path of its super-journal in each journal.
bool ProgramChecker::hasSuperJournal() const
{
    return std::ranges::any_of(m_first->trace.calls(), [](const ProgramCall &one) { return one.call.file.contains(u"-mj"); });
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
    if (!first.exchange.reply)
        return ProgramError{Kind::NoAnswer, first.end};
    return std::nullopt;
}

Result<> ProgramChecker::runChecks()
{
    constexpr int kMaxHangs = 3; // One hang must not cost the other stages, but each takes a whole timeout.
    const bool canWait = firstRun().end.readsShiftedClock;
    HistoryRunner observer(m_workspaces.front(), m_cache, m_empty, canWait);
    HistoryPlanner planner(observer, {m_options.request, m_options.seed, canWait});
    CheckRunner runner(m_workspaces, m_cache, {m_empty, canWait, hasSuperJournal(), m_options.keepsHistories, m_options.stop});
    for (const ProgramCheck check : programChecksInRunOrder()) {
        if (m_options.stop.stop_requested() || runner.hangCount() >= kMaxHangs)
            return Done{};
        QElapsedTimer timer;
        timer.start();
        std::optional<CheckResult> outcome = skipped(check);
        if (!outcome) {
            const auto histories = check == ProgramCheck::PowerCut
                                       ? planPowerCuts()
                                       : planner.historiesFor(check, hasPassed(ProgramCheck::OtherPayload));
            const auto result = histories ? runner.run(check, *histories) : histories.error();
            if (!result)
                return result.error();
            outcome = withoutVacuousPass(*result);
        }
        outcome->mayUndo = check == ProgramCheck::PowerCut && m_report.power && m_report.power->mayUndo;
        outcome->elapsedMs = timer.elapsed();
        m_report.checks[int(check)] = *outcome;
        m_report.interleavings = m_report.resultOf(ProgramCheck::Race).histories;
        if (m_options.checked)
            m_options.checked(*outcome);
    }
    if (!hasPassed(ProgramCheck::NewRequest) || m_options.stop.stop_requested() || runner.hangCount() > 0)
        return Done{};
    retryWithoutRecords();
    m_report.complete = std::ranges::none_of(m_report.checks, &CheckResult::isUndecided);
    return Done{};
}

std::optional<CheckResult> ProgramChecker::skipped(ProgramCheck check) const
{
    if (!m_options.checks.contains(check) || (check == ProgramCheck::PowerCut && !m_options.cutsPower))
        return CheckResult{check, Status::NotRun, Reason::NotRequested};
    if (needsTracer(check) && m_report.tracer == TracerKind::None)
        return CheckResult{.check = check, .reason = Reason::NotTraced, .detail = m_untracedReason};
    if (needsShiftedClock(check) && !firstRun().end.readsShiftedClock)
        return CheckResult{.check = check, .reason = Reason::NoClock, .detail = m_untracedReason};
    for (const ProgramCheck earlier : prerequisitesOf(check)) {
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
    if (result.check != ProgramCheck::PowerCut)
        return result.histories > 0 ? result : CheckResult{result.check, Status::NotRun, Reason::NoFaultPoints};
    if (!m_report.power || !m_report.power->isSupported)
        return {.check = result.check, .reason = Reason::NoDiskModel, .detail = m_unmodelledFiles.join(QStringLiteral(", "))};
    // The states that a kill can also leave were left to that check.
    return hasPassed(ProgramCheck::Kill) ? result
                                         : CheckResult{result.check, Status::NotRun, Reason::Prerequisite, ProgramCheck::Kill};
}

/// One history for each state that a power cut can leave and a kill cannot.
QList<PlannedHistory> ProgramChecker::planPowerCuts()
{
    const auto answer = m_workspaces.front().replyReader().read(firstRun().end.output);
    const PowerCuts cuts = answer ? simulatePowerCuts(m_first->trace, firstRun().end.trace, *answer, m_first->classes,
                                                      m_options.stop)
                                  : PowerCuts();
    m_unmodelledFiles = cuts.unsupportedFiles;
    m_report.power = {cuts.isSupported, cuts.cutPoints, cuts.states, cuts.mayUndo};
    QList<PlannedHistory> all;
    const bool addsExample = m_options.keepsHistories && cuts.harmless;
    for (const PowerCutFinding &finding : addsExample ? cuts.findings + QList{*cuts.harmless} : cuts.findings) {
        const ProgramStep cut{.kind = ProgramStep::Kind::PowerCut,
                              .request = m_options.request,
                              .cut = std::make_shared<const PowerCutFinding>(finding)};
        all.append({ProgramHistory{cut, {.request = m_options.request}}});
    }
    return all;
}

/// Only for information, so an error is ignored.
void ProgramChecker::retryWithoutRecords()
{
    const auto files = m_workspaces.front().withoutRecords(m_first->result.files);
    if (!files)
        return;
    if (const auto result = m_cache.execute(m_workspaces.front(), {*files}, {.request = m_options.request},
                                            Patience::MayBeBlocked)) {
        m_report.withoutRecords = result->runs.constFirst().exchange.reply;
        m_report.afterRecords = result->contents.counts();
    }
}

} // namespace

ProgramReport attackProgram(const ProgramAttackOptions &options)
{
    ProgramReport report;
    auto launch = ProgramLaunch::prepare(options.command);
    if (!launch) {
        report.error = launch.error();
        return report;
    }
    QStringList reasons; // Why each tracer so far could not follow the program.
    for (const TracerKind tracer : options.tracers) {
        if (tracer == TracerKind::Python && !launch->python())
            continue;
        const auto ready = tracer == TracerKind::Python
                               ? launch->installRunner(options.folder + QStringLiteral("/runner"), options.stop)
                               : Done{};
        if (ready)
            report = ProgramChecker(options, *launch, tracer, tracer == TracerKind::None ? reasons.join(u' ') : QString()).run();
        else
            report.error = ready.error();
        if (!report.error || report.error->code != ErrorCode::CannotHold)
            break;
        reasons << report.error->detail;
    }
    if (launch->python() && options.tracers.startsWith(TracerKind::Python))
        report.fallbackReason = reasons.value(0);
    return report;
}

} // namespace retrylab
