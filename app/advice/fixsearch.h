#pragma once

#include "advice/fixes.h"
#include "simulation/engine/runexecutor.h"

namespace retrylab {

/// Finds the first of some fixes that works, by running it and its control on temporary files. It works if the control does
/// harm, and the fix does none although its fault has acted. Of traffic, only the first requests are run.
class FixSearch
{
public:
    static constexpr int trafficRequests = 100;
    using Callback = std::function<void(const Result<std::optional<Fix>> &)>;

    /// `fixes` must not be empty. `finished` is called once, from the event loop of the pool's thread.
    FixSearch(QList<Fix> fixes, const QString &folder, WorkerPool &pool, Callback finished);

private:
    void tryFirst();
    void judge(const Moment &control, const Moment &fixed);
    void run(const Experiment &experiment, const std::function<void(const Moment &)> &then);

    QList<Fix> m_fixes;
    Callback m_finished;
    QList<std::pair<Experiment, Moment>> m_ends; ///< Several fixes share a control.
    RunExecutor m_executor;
};

/// Limits traffic to FixSearch::trafficRequests. A fault that is set for a later request moves into the part that is run.
Experiment withShortTraffic(Experiment experiment);

} // namespace retrylab
