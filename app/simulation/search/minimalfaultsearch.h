#pragma once

#include "model/history/faultkind.h"
#include "simulation/engine/runexecutor.h"

#include <QSet>

#include <functional>

namespace retrylab {

/// An experiment with injected faults.
struct FaultPlan
{
    Experiment experiment;  ///< Its schedule ends with the last fault; the default schedule follows.
    qint64 waitSeconds = 0; ///< After the run has settled, the clock advances this far and every client retries.
    int faults = 0;
    int deletions = 0;             ///< After that, the records are deleted this many times, each followed by a retry.
    bool endsWithDeletion = false; ///< The goal was reached without the last retry.

    bool hasFollowUp() const { return waitSeconds > 0 || deletions > 0; }
};

struct FaultSearchReport
{
    std::optional<FaultPlan> shortest; ///< Reaches the goal; it has no faults if the given run already does.
    int runs = 0;
    bool complete = false; ///< If true and there is no plan, none exists within the fault limit.
    std::optional<Error> error;
};

/// Finds the fewest faults that make a run reach a goal: a breadth-first search over the number of faults, with state caching.
/// It needs an event loop in the thread of its pool.
class MinimalFaultSearch : public QObject
{
    Q_OBJECT
public:
    using Goal = std::function<bool(const Moment &end)>;

    /// The folder must exist. The pool must outlive the search.
    MinimalFaultSearch(const Experiment &given, const QList<FaultKind> &faultKinds, Goal goal, QString folder, WorkerPool &pool,
                       QObject *parent = nullptr);

    void setMaxFaults(int faults) { m_maxFaults = faults; }
    void start() { startWave(); }

Q_SIGNALS:
    void progressed(int runs, int faults);
    void finished(const retrylab::FaultSearchReport &report);

private:
    void startWave();
    void submit(const FaultPlan &plan);
    void takeWave();
    void addSettingFaults(const FaultPlan &plan);
    void addScheduleFaults(const FaultPlan &plan, const QList<Decision> &decisions);
    void addDeletion(const FaultPlan &plan);
    void end(const std::optional<FaultPlan> &shortest, const std::optional<Error> &error, bool complete);

    Experiment m_given;
    QList<FaultKind> m_faultKinds;
    Goal m_goal;
    RunExecutor m_executor;
    /// Results are processed when all concurrent runs have ended, which keeps the search deterministic.
    QList<std::pair<FaultPlan, RunResult>> m_wave;
    QList<FaultPlan> m_level, m_nextLevel;
    QSet<QByteArray> m_expanded;
    int m_maxFaults = 20;
    int m_runs = 0;
    bool m_pruned = false; ///< A plan within the fault limit was left out.
};

} // namespace retrylab
