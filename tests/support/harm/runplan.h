#pragma once

#include "model/history/timeline.h"
#include "simulation/engine/run.h"

#include <QTemporaryDir>

namespace retrylab {

/// An experiment with everything that a user does to its run, as data, so that it can be played again with one fault removed.
struct RunPlan
{
    /// A kill, an early timeout, a message fault or a step. It is applied as soon as it is possible after so many decisions.
    struct Turn
    {
        int after = 0;
        Choice choice;
    };
    /// What the user does when the run has settled.
    enum class Action { Retry, RetryWithNewId, RetryWithOtherPayload, DeleteRecords, MoveClock, Reconcile };

    Experiment experiment;
    QList<Action> actions = {};
    QList<Turn> turns = {};
    std::optional<quint32> interleaving = {}; ///< The seed of a random order of steps.

    QString description() const;
};

/// Several faults at once, for 1 to 10 clients.
RunPlan drawRunPlan(int seed);
/// Plays it on an existing, empty lab file, and removes from it the turns and actions that changed nothing.
Timeline playRunPlan(RunPlan &plan, const QString &file, WorkerPool &pool);

/// Plays each plan on a new lab file, with forked workers.
class PlanPlayer
{
public:
    PlanPlayer() { m_pool.forkWorkers(); }

    Timeline play(RunPlan &plan);
    /// That of the last plan.
    QString file() const { return m_folder.filePath(QString("lab-%1.sqlite").arg(m_files)); }
    QString folder() const { return m_folder.path(); }
    WorkerPool &pool() { return m_pool; }

private:
    QTemporaryDir m_folder; ///< Outlives the workers, which close their files after a run has ended.
    WorkerPool m_pool{WorkerPool::defaultProgram(), 0, true};
    int m_files = 0;
};

} // namespace retrylab
