#pragma once

#include "simulation/engine/batch.h"
#include "simulation/search/attack.h"
#include "storage/labfile/scratchfolder.h"

#include <map>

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
    ~RepairChecker() override;

    void start();

Q_SIGNALS:
    void finished(const retrylab::RepairResult &result, const std::optional<retrylab::Error> &error);

private:
    std::optional<RepairResult::End> faultIn(const Moment &end, bool isUndisturbed) const;
    void attack();
    void end(const RepairResult &result, const std::optional<Error> &error = {});

    Experiment m_experiment;
    Design m_before;
    ScratchFolder m_folder;
    WorkerPool &m_pool;
    std::unique_ptr<Batch> m_batch;
    std::unique_ptr<Attack> m_attack;
    std::optional<Recording> m_undisturbed;
    std::map<std::pair<int, int>, RepairResult> m_failures; ///< Of the quick checks, by rank and then by case.
    bool m_ended = false;
};

} // namespace retrylab
