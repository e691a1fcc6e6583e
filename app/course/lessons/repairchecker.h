#pragma once

#include "simulation/search/attack.h"
#include "storage/labfile/scratchfolder.h"

namespace retrylab {

struct RepairResult
{
    enum class End {
        Holds, ///< No failure was found.
        Breaks,
        DropsWork, ///< An effect of the original design is missing.
        Refuses,   ///< Some client is never answered NEW or REPLAY.
        Blocks,    ///< It survives the faults, but has LockMisuse::LongJob. Decided by the task, not by RepairChecker.
    };
    End end = End::Holds;
    Recording shown;     ///< The run that demonstrates the failure; if there is none, a run without faults.
    AttackReport search; ///< What was tested, if the repair holds.
    QString weakness;    ///< The translated name of the counterexample, if any.
};

/// "holds", "breaks", …: the same in every language.
QString repairResultId(RepairResult::End end);
/// The translated text of such an ID; empty if it is unknown.
QString repairResultText(const QString &id);

/// Tests a repaired design: without faults, at every kill point, in one race, and, if all of those pass, with the full
/// attack. It needs an event loop in the thread of its pool.
class RepairChecker : public QObject
{
    Q_OBJECT
public:
    /// The pool must outlive it.
    RepairChecker(const Experiment &repaired, const Design &before, WorkerPool &pool, QObject *parent = nullptr);

    void start();

Q_SIGNALS:
    void finished(const retrylab::RepairResult &result, const std::optional<retrylab::Error> &error);

private:
    void takeQuickRun(const RunResult &run);
    void takeAttack(const AttackReport &report);

    Experiment m_experiment;
    Design m_before;
    ScratchFolder m_folder;
    FaultRunner m_runner;
    Attack m_attack;
    RepairResult m_result;
    int m_rank = 0; ///< Of the quick run in m_result.
};

} // namespace retrylab
