#include "program/programattack.h"

#include "program/checkrunner.h"

#include <QElapsedTimer>
#include <QThread>

#include <algorithm>

namespace retrylab {

namespace {

class ProgramChecker
{
public:
    explicit ProgramChecker(const ProgramAttackOptions &options) : m_options(options)
    {
        constexpr int kMaxThreads = 4;
        const ProgramCommand command = options.command.withoutShim();
        for (int i = 0; i < std::clamp(QThread::idealThreadCount(), 1, kMaxThreads); ++i) {
            m_workspaces.emplace_back(options.folder + u'/' + QString::number(i), command);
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
    Result<> observeFirstRequest();
    std::optional<ProgramError> troubleInFirstRun() const;
    Result<> runChecks();
    std::optional<CheckResult> skipped(ProgramCheck check) const;
    CheckResult withoutVacuousPass(const CheckResult &result) const;
    QList<PlannedHistory> planPowerCuts();
    void retryWithoutRecords();

    const ProgramAttackOptions &m_options;
    std::deque<ProgramWorkspace> m_workspaces;
    StepCache m_cache;
    FolderState m_empty;
    std::shared_ptr<const Observation> m_first;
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
        const auto seen = m_cache.observe(m_workspaces.front(), {m_empty}, m_options.request, Patience::Unlimited);
        if (!seen)
            return seen.error();
        m_first = *seen;
        const ProgramRun &first = m_first->result.runs.constFirst();
        if (!usesClock || m_first->readsShiftedClock || !first.endedByItself())
            break;
        // The preloaded library has no effect, or the program refuses to start with it.
        m_cache.clear();
        for (ProgramWorkspace &workspace : m_workspaces)
            workspace.disableClock();
    }
    // A slow program or a busy machine gets more time.
    const int firstMs = int(timer.elapsed());
    const RunLimits limits{m_options.timeoutMs + 10 * firstMs, 3000 + 20 * firstMs, m_first->sleeps + 5};
    for (ProgramWorkspace &workspace : m_workspaces)
        workspace.setLimits(limits);
    m_report.trouble = troubleInFirstRun();
    m_report.logs = m_first->result.runs.constFirst().end.logs;
    if (!m_report.trouble) {
        m_report.killPoints = int(m_first->trace.snapshots().size());
        m_report.states = int(m_first->classes.size());
    }
    return Done{};
}

std::optional<ProgramError> ProgramChecker::troubleInFirstRun() const
{
    using Kind = ProgramError::Kind;
    const ProgramRun &first = m_first->result.runs.constFirst();
    if (!first.endedByItself())
        return ProgramError{Kind::Ended, first.end};
    if (!first.end.otherFiles.isEmpty())
        return ProgramError{Kind::OtherFiles, first.end};
    if (!first.exchange.reply)
        return ProgramError{Kind::NoAnswer, first.end};
    if (m_first->trace.snapshots().size() <= 2 && m_first->result.files == m_empty)
        return ProgramError{Kind::NeverWrote, first.end};
    return std::nullopt;
}

Result<> ProgramChecker::runChecks()
{
    const bool canWait = m_first->readsShiftedClock;
    HistoryRunner observer(m_workspaces.front(), m_cache, m_empty, canWait);
    HistoryPlanner planner(observer, {m_options.request, m_options.seed, canWait});
    CheckRunner runner(m_workspaces, m_cache, {m_empty, canWait, m_first->isPython, m_options.stop});
    for (const ProgramCheck check : programChecksInRunOrder()) {
        if (m_options.stop.stop_requested() || runner.hasSeenHang())
            return Done{};
        QElapsedTimer timer;
        timer.start();
        std::optional<CheckResult> outcome = skipped(check);
        if (!outcome) {
            const auto histories = check == ProgramCheck::PowerCut ? planPowerCuts()
                                                                   : planner.historiesFor(check, hasPassed(ProgramCheck::Replay));
            const auto result = histories ? runner.run(check, *histories) : histories.error();
            if (!result)
                return result.error();
            outcome = withoutVacuousPass(*result);
        }
        outcome->elapsedMs = timer.elapsed();
        m_report.checks[int(check)] = *outcome;
        m_report.interleavings = m_report.resultOf(ProgramCheck::Race).histories;
        if (m_options.checked)
            m_options.checked(*outcome);
    }
    if (!hasPassed(ProgramCheck::NewRequest) || m_options.stop.stop_requested() || runner.hasSeenHang())
        return Done{};
    retryWithoutRecords();
    m_report.complete = std::ranges::count(m_report.checks, Reason::NeedsClockToDecide, &CheckResult::reason) == 0;
    return Done{};
}

std::optional<CheckResult> ProgramChecker::skipped(ProgramCheck check) const
{
    if (!m_options.checks.contains(check) || (check == ProgramCheck::PowerCut && !m_options.cutsPower))
        return CheckResult{check, Status::NotRun, Reason::NotRequested};
    if (needsShiftedClock(check) && !m_first->readsShiftedClock)
        return CheckResult{check, Status::NotRun, Reason::NoClock};
    for (const ProgramCheck earlier : prerequisitesOf(check)) {
        const CheckResult &result = m_report.resultOf(earlier);
        if (result.status != Status::Passed && result.reason != Reason::NoClock)
            return CheckResult{check, Status::NotRun, Reason::Prerequisite, earlier};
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
        return {result.check, Status::NotRun, Reason::NoDiskModel};
    // The states that a kill can also leave were left to that check.
    return hasPassed(ProgramCheck::Kill) ? result
                                         : CheckResult{result.check, Status::NotRun, Reason::Prerequisite, ProgramCheck::Kill};
}

/// One history for each state that a power cut can leave and a kill cannot.
QList<PlannedHistory> ProgramChecker::planPowerCuts()
{
    const PowerCuts cuts = simulatePowerCuts(m_first->trace, m_first->result.runs.constFirst().end.output, m_first->classes,
                                             m_options.stop);
    m_report.power = {cuts.isSupported, cuts.cutPoints, cuts.states, cuts.mayUndo};
    QList<PlannedHistory> all;
    for (const PowerCutFinding &finding : cuts.findings) {
        ProgramHistory steps{{.kind = ProgramStep::Kind::PowerCut,
                              .request = m_options.request,
                              .cut = std::make_shared<const PowerCutFinding>(finding)}};
        if (hasPassed(ProgramCheck::Replay))
            steps.append({.request = m_options.request});
        all.append({steps});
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
    return ProgramChecker(options).run();
}

} // namespace retrylab
