#pragma once

#include "simulation/engine/runexecutor.h"
#include "storage/durability/crashstates.h"
#include "storage/durability/tracebuilder.h"

namespace retrylab {

/// Works out the outcomes of a run's power cut. It finds the disk states that the cut can leave, and continues a copy of the
/// run from each group of them, with real workers.
class PowerCutSimulator
{
public:
    using Finished = std::function<void(const Result<Restart> &)>;

    /// The run must have lost its power, and must not change until finished is called. Copies are made in `folder`.
    PowerCutSimulator(const Run &run, const QString &folder, WorkerPool &pool, Finished finished);

    /// Calls finished with the state that the experiment selects, at once if there is only one.
    void start(const TraceBuilder &trace);

private:
    void onContinued(qsizetype group, const RunResult &result);
    void finish();

    const Run &m_run;
    Finished m_finished;
    QList<DiskState> m_states; ///< In the order of m_report.outcomes.
    PowerCutReport m_report;
    RunExecutor m_executor;
};

} // namespace retrylab
