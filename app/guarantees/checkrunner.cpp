#include "guarantees/checkrunner.h"

#include "guarantees/checkcases.h"
#include "simulation/search/attack.h"
#include "simulation/search/finalretries.h"
#include "storage/labfile/scratchfolder.h"

#include <QEventLoop>

#include <utility>

namespace retrylab {

GuaranteeCheckRunner::GuaranteeCheckRunner(GuaranteeCheck check, const QString &folder, WorkerPool &pool, Finished finished)
    : m_check(std::move(check)), m_finished(std::move(finished)), m_executor(folder, pool)
{
    if (const auto experiment = interleavedExperiment(m_check)) {
        searchInterleavings(*experiment, folder, pool);
        return;
    }
    for (const Experiment &experiment : checkCases(m_check))
        runCase(experiment);
    if (m_check.kind != CheckKind::PowerCuts)
        return;
    const auto cutInsideCommits = [this](const RunResult &probe) {
        if (probe.error)
            return finish(*probe.error);
        for (const Experiment &experiment : cutsInsideCommits(probe))
            runCase(experiment);
        continueOrFinish();
    };
    m_executor.submit({commitProbe(m_check), cutInsideCommits, [](Run &run) { run.keepDecisions(); }});
}

void GuaranteeCheckRunner::searchInterleavings(const Experiment &experiment, const QString &folder, WorkerPool &pool)
{
    const bool kills = m_check.kind == CheckKind::KillsInWorkerRace || m_check.kind == CheckKind::KillsInRelayRace;
    const ScheduleOptions options{.kills = kills, .usualFirst = true, .onlyEnds = true, .maxRuns = AttackOptions().mostRuns};
    m_search = std::make_unique<ScheduleSearch>(experiment, options, folder, pool, runsAtATime);
    QObject::connect(m_search.get(), &ScheduleSearch::runEnded, &m_executor, [this](const RunResult &run) {
        judge(enactmentOf(run.recording, run.decisions).recording, run.end);
        if (isDecided())
            m_search->cancel();
    });
    QObject::connect(m_search.get(), &ScheduleSearch::finished, &m_executor, [this](const ScheduleReport &report) {
        if (report.error)
            return finish(*report.error);
        m_result.runs = report.runs;
        m_result.isComplete &= report.complete;
        finish(m_result);
    });
    m_search->start();
}

void GuaranteeCheckRunner::runCase(const Experiment &experiment)
{
    const auto finished = [this](const RunResult &run) {
        if (!run.end.hasEnded() || (run.error && !isBad(run.end.verdict())))
            return finish(run.error.value_or(Error{ErrorCode::Protocol, {}, {}}));
        ++m_result.runs;
        judge(run.recording, run.end);
        if (run.end.cut()) {
            m_result.isSampled |= run.end.cut()->isSampled;
            runOtherOutcomes(run);
        }
        continueOrFinish();
    };
    m_executor.submit({experiment, finished});
}

/// A power cut continues with its worst outcome, and ranks the others before their final retries. Those that are not clearly
/// harmless by then get a run of their own.
void GuaranteeCheckRunner::runOtherOutcomes(const RunResult &cut)
{
    if (m_result.failure || cut.recording.experiment.cutOutcome > 0)
        return;
    const QList<CutOutcome> outcomes = cutOutcomesOf(cut.end);
    for (int index = 1; index < outcomes.size(); ++index) {
        const Outcome &result = outcomes[index].result;
        const Qualifier missing = outcomes[index].missingEvidence;
        if (result.verdict && tookEffectOnce(*result.verdict) && missing != Qualifier::Unanswered &&
            missing != Qualifier::Pending)
            continue;
        Experiment experiment = cut.recording.experiment;
        experiment.cutOutcome = index;
        runCase(experiment);
    }
}

/// Keeps the first failure, unless a later one corrupts the database.
void GuaranteeCheckRunner::judge(const Recording &run, const Moment &end)
{
    const std::optional<Judgement> harm = failureOfRun(m_check.kind, end);
    if (!harm && end.hasOutbox() && !end.unsent().isEmpty())
        m_result.isComplete = false;
    if (!harm || (m_result.failure && harm->verdict != Verdict::Corrupt))
        return;
    m_result.failure = Counterexample{withoutUnusedRetries(run).experiment, *harm};
    m_result.failure->experiment.emptyFirst = true;
}

/// Below FULL, SQLite does not rule out corruption, so the search goes on after a lesser harm.
bool GuaranteeCheckRunner::isDecided() const
{
    return m_result.failure &&
           (m_result.failure->harm.verdict == Verdict::Corrupt || m_check.settings.synchronous >= Synchronous::Full);
}

void GuaranteeCheckRunner::continueOrFinish()
{
    if (isDecided() || m_executor.isIdle())
        finish(m_result);
}

void GuaranteeCheckRunner::finish(const Result<GuaranteeCheckResult> &result)
{
    QMetaObject::invokeMethod(
        &m_executor, [finished = m_finished, result] { finished(result); }, Qt::QueuedConnection);
    m_executor.cancel();
}

Result<GuaranteeTable> searchGuarantees(GuaranteeTable table, GuaranteeCache &cache,
                                        const std::function<void(const GuaranteeTable &)> &progress,
                                        const std::function<void(const GuaranteeCheck &, const GuaranteeCheckResult &)> &found)
{
    if (cache.fill(table).isEmpty())
        return table;
    const ScratchFolder folder;
    if (!folder.isValid())
        return folder.error();
    WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
    pool.forkWorkers();
    for (auto missing = cache.fill(table); !missing.isEmpty(); missing = cache.fill(table)) {
        if (progress)
            progress(table);
        Result<GuaranteeCheckResult> result = GuaranteeCheckResult();
        QEventLoop loop;
        const GuaranteeCheckRunner runner(missing.constFirst(), folder.path(), pool,
                                          [&](const Result<GuaranteeCheckResult> &own) {
                                              result = own;
                                              loop.quit();
                                          });
        loop.exec();
        if (!result)
            return result.error();
        cache.insert(missing.constFirst(), *result);
        if (found)
            found(missing.constFirst(), *result);
    }
    return table;
}

} // namespace retrylab
