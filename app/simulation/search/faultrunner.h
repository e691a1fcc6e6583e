#pragma once

#include "simulation/search/faultplan.h"

namespace retrylab {

/// How much of a FaultPlan has been run.
struct FaultCoverage
{
    int runs = 0;
    /// False if it was stopped or reached the run limit, or if a crash that a probe had placed did not happen.
    bool isComplete = true;
    bool isSampled = false; ///< Some power cut had more disk states than were tested.
    ScheduleReport interleavings;
    std::optional<ScheduleReport> withoutKills; ///< Set when a search with kills has tried every interleaving without one.
    std::optional<Error> error;
};

/// Executes one FaultPlan at a time, with real workers on temporary files. It needs an event loop in the thread of its pool.
/// Destroying it cancels the plan.
class FaultRunner : public QObject
{
    Q_OBJECT
public:
    /// Gets each run that can be judged, in the order of the plan. The recording of an interleaving includes its schedule.
    using Take = std::function<void(const Case &, const RunResult &)>;
    /// Called once, from the event loop. It may start another plan or destroy the runner.
    using Done = std::function<void(const FaultCoverage &)>;

    /// The folder must exist, and the pool must outlive the runner.
    FaultRunner(const QString &folder, WorkerPool &pool) : m_folder(folder), m_pool(pool), m_executor(folder, pool) {}

    void start(const FaultPlan &plan, const Take &take, const Done &done);
    /// These two are for the Take function.
    void add(const QList<Case> &cases) { submit(cases, false); }
    void stop();

Q_SIGNALS:
    /// `open` counts the runs that are known and have not ended.
    void progressed(const retrylab::FaultCoverage &coverage, int open);

private:
    void search(const Experiment &experiment, const ScheduleOptions &options);
    void submit(const QList<Case> &cases, bool mustCrash);
    void submit(const Experiment &experiment, bool keepsDecisions, const std::function<void(const RunResult &)> &use);
    void finish();

    QString m_folder;
    WorkerPool &m_pool;
    RunExecutor m_executor;
    std::unique_ptr<ScheduleSearch> m_search;
    Take m_take;
    Done m_done; ///< Empty once the plan has finished.
    FaultCoverage m_coverage;
    int m_open = 0;
};

} // namespace retrylab
