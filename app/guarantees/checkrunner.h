#pragma once

#include "guarantees/guaranteecache.h"
#include "simulation/search/faultrunner.h"

namespace retrylab {

/// Runs one check with real workers on temporary files, and stops as soon as its result is decided. It needs an event loop in
/// the thread of its pool. Destroying it cancels the check.
class GuaranteeCheckRunner
{
public:
    /// Called once, from the event loop.
    using Finished = std::function<void(const Result<GuaranteeCheckResult> &)>;

    /// Starts at once. The folder must exist, and the pool must outlive the runner.
    GuaranteeCheckRunner(GuaranteeCheck check, const QString &folder, WorkerPool &pool, const Finished &finished);

private:
    void judge(const Case &one, const RunResult &run);

    GuaranteeCheck m_check;
    GuaranteeCheckResult m_result;
    FaultRunner m_runner;
};

/// The functions are called from any thread, one at a time.
struct GuaranteeObserver
{
    std::function<void(const GuaranteeTable &)> progress = {};                            ///< Before each check.
    std::function<void(const GuaranteeCheck &, const GuaranteeCheckResult &)> found = {}; ///< After each check.
};

/// Runs every check that the table needs and `cache` lacks, several at a time. Blocks in a local event loop.
Result<GuaranteeTable> searchGuarantees(GuaranteeTable table, GuaranteeCache &cache, const GuaranteeObserver &observer = {});

} // namespace retrylab
