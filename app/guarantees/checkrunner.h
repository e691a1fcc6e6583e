#pragma once

#include "guarantees/guaranteecache.h"
#include "simulation/search/schedules.h"

namespace retrylab {

/// Runs one check with real workers on temporary files, and stops as soon as its result is decided. It needs an event loop in
/// the thread of its pool. Destroying it cancels the check.
class GuaranteeCheckRunner
{
public:
    /// Called once, from the event loop.
    using Finished = std::function<void(const Result<GuaranteeCheckResult> &)>;

    /// Starts at once. The folder must exist, and the pool must outlive the runner.
    GuaranteeCheckRunner(GuaranteeCheck check, const QString &folder, WorkerPool &pool, Finished finished);
    Q_DISABLE_COPY_MOVE(GuaranteeCheckRunner)
    ~GuaranteeCheckRunner() = default;

private:
    void searchInterleavings(const Experiment &experiment, const QString &folder, WorkerPool &pool);
    void runCase(const Experiment &experiment);
    void runOtherOutcomes(const RunResult &cut);
    void judge(const Recording &run, const Moment &end);
    bool isDecided() const;
    void continueOrFinish();
    void finish(const Result<GuaranteeCheckResult> &result);

    GuaranteeCheck m_check;
    Finished m_finished;
    GuaranteeCheckResult m_result;
    RunExecutor m_executor;
    std::unique_ptr<ScheduleSearch> m_search;
};

/// Runs every check that the table needs and `cache` lacks, in a local event loop. `progress` is called before each one, and
/// `found` after it.
Result<GuaranteeTable>
searchGuarantees(GuaranteeTable table, GuaranteeCache &cache, const std::function<void(const GuaranteeTable &)> &progress = {},
                 const std::function<void(const GuaranteeCheck &, const GuaranteeCheckResult &)> &found = {});

} // namespace retrylab
