#include "guarantees/checkrunner.h"

#include "guarantees/checkcases.h"
#include "storage/labfile/scratchfolder.h"

#include <QEventLoop>

#include <functional>
#include <utility>

namespace retrylab {

GuaranteeCheckRunner::GuaranteeCheckRunner(GuaranteeCheck check, const QString &folder, WorkerPool &pool,
                                           const Finished &finished)
    : m_check(std::move(check)), m_runner(folder, pool)
{
    const auto done = [this, finished](const FaultCoverage &coverage) {
        if (coverage.error)
            return finished(*coverage.error);
        m_result.runs = coverage.runs;
        m_result.isComplete &= coverage.isComplete;
        m_result.isSampled = coverage.isSampled;
        finished(m_result);
    };
    m_runner.start(planOfCheck(m_check), std::bind_front(&GuaranteeCheckRunner::judge, this), done);
}

/// Keeps the first failure. Below FULL, SQLite does not rule out corruption, so the search goes on after a lesser harm.
void GuaranteeCheckRunner::judge(const Case &one, const RunResult &run)
{
    const std::optional<Judgement> harm = failureOfRun(m_check.kind, run.end);
    if (!harm) {
        m_result.isComplete &= !run.end.hasOutbox() || run.end.unsent().isEmpty();
        if (!m_result.failure)
            m_runner.add(doubtfulOutcomes(one, run.end));
        return;
    }
    const bool isCorrupt = harm->verdict == Verdict::Corrupt;
    if (!m_result.failure || isCorrupt) {
        m_result.failure = Counterexample{withoutUnusedRetries(run.recording).experiment, *harm};
        m_result.failure->experiment.emptyFirst = true;
    }
    if (isCorrupt || m_check.settings.synchronous >= Synchronous::Full)
        m_runner.stop();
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
