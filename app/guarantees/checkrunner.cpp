#include "guarantees/checkrunner.h"

#include "guarantees/checkcases.h"
#include "storage/labfile/scratchfolder.h"
#include "support/base/parallel.h"

#include <QEventLoop>

#include <condition_variable>
#include <functional>
#include <mutex>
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

namespace {

bool killsInRace(const GuaranteeCheck &check)
{
    return check.kind == CheckKind::KillsInRelayRace || check.kind == CheckKind::KillsInWorkerRace;
}

/// Shares the missing checks of a table among threads. A result can call for further checks.
class GuaranteeQueue
{
public:
    GuaranteeQueue(GuaranteeTable table, GuaranteeCache &cache, const GuaranteeObserver &observer)
        : m_table(std::move(table)), m_cache(cache), m_observer(observer)
    {
    }

    /// Waits while other threads run every missing check. Returns nothing when the search has ended.
    std::optional<GuaranteeCheck> take()
    {
        std::unique_lock lock(m_mutex);
        for (;; m_changed.wait(lock)) {
            QList<GuaranteeCheck> missing = m_cache.fill(m_table);
            if (m_error || missing.isEmpty())
                return std::nullopt;
            missing.removeIf([this](const GuaranteeCheck &check) { return m_running.contains(check); });
            if (missing.isEmpty())
                continue;
            if (m_observer.progress)
                m_observer.progress(m_table);
            // The longest searches start as soon as they are known, so that no thread is left alone with one.
            const auto longest = std::ranges::find_if(missing, killsInRace);
            return m_running.emplaceBack(longest == missing.end() ? missing.constFirst() : *longest);
        }
    }

    void finish(const GuaranteeCheck &check, const Result<GuaranteeCheckResult> &result)
    {
        const std::lock_guard lock(m_mutex);
        m_running.removeOne(check);
        m_changed.notify_all();
        if (!result) {
            m_error = m_error.value_or(result.error());
            return;
        }
        m_cache.insert(check, *result);
        if (m_observer.found)
            m_observer.found(check, *result);
    }

    Result<GuaranteeTable> result() const { return m_error ? Result<GuaranteeTable>(*m_error) : m_table; }

private:
    std::mutex m_mutex;
    std::condition_variable m_changed;
    GuaranteeTable m_table;
    GuaranteeCache &m_cache;
    const GuaranteeObserver &m_observer;
    QList<GuaranteeCheck> m_running;
    std::optional<Error> m_error;
};

void runQueuedChecks(GuaranteeQueue &queue, const QString &folder)
{
    QEventLoop loop; // It gives a new thread the event dispatcher that the pool needs.
    WorkerPool pool(WorkerPool::defaultProgram(), 0, true);
    pool.forkWorkers();
    while (const std::optional<GuaranteeCheck> check = queue.take()) {
        const GuaranteeCheckRunner runner(*check, folder, pool, [&](const Result<GuaranteeCheckResult> &result) {
            queue.finish(*check, result);
            loop.quit();
        });
        loop.exec();
    }
}

} // namespace

Result<GuaranteeTable> searchGuarantees(GuaranteeTable table, GuaranteeCache &cache, const GuaranteeObserver &observer)
{
    if (cache.fill(table).isEmpty())
        return table;
    const ScratchFolder folder;
    if (!folder.isValid())
        return folder.error();
    GuaranteeQueue queue(table, cache, observer);
    runOnThreads(parallelThreadCount(), [&](int) { runQueuedChecks(queue, folder.path()); });
    return queue.result();
}

} // namespace retrylab
