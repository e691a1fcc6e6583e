#pragma once

#include "checker/attack.h"
#include "labfile/scratchfolder.h"

namespace retrylab {

/// How many moves lead from these steps to those. A move takes one step to another place, or adds, removes or replaces one.
/// Nothing if it takes more than most.
std::optional<int> movesBetween(const QList<Step> &from, const QList<Step> &to, int most);
/// All that one move makes of them, with these steps to add; each once.
QList<QList<Step>> movedOnce(const QList<Step> &from, const QList<Step> &offered);

/// What came of a repaired server.
struct RepairResult
{
    enum class End {
        Holds, ///< Nothing broke it.
        Breaks,
        DropsWork, ///< It does not do any more what it did before the repair.
        Refuses,   ///< Some client is never answered NEW or REPLAY.
    };
    End end = End::Holds;
    Recording shown;     ///< The run that shows it.
    AttackReport search; ///< What was tested, if the repair holds.
    QString weakness;    ///< What broke it, in the language of that time; empty: nothing did.
};

/// "holds", "breaks", …: the same in every language.
QString repairResultId(RepairResult::End end);
/// "It holds", …, in the present language; empty for an unknown word.
QString repairResultText(const QString &id);

/// Tries a repaired server with real processes: undisturbed, killed at every point, with two clients at a time, and then by the
/// whole attack. It ends with the first fault. Same thread as its pool; needs an event loop.
class RepairChecker : public QObject
{
    Q_OBJECT
public:
    /// mended: with the repaired design. The pool must outlive it.
    RepairChecker(const Experiment &mended, const Design &before, WorkerPool &pool, QObject *parent = nullptr);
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
    bool m_ended = false;
};

} // namespace retrylab
