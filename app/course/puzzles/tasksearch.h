#pragma once

#include "course/lessons/lesson.h"
#include "course/lessons/repairchecker.h"
#include "course/puzzles/repairfilter.h"
#include "simulation/search/minimalfaultsearch.h"

#include <QStringList>

#include <set>

namespace retrylab {

/// Solves a task as a learner would, but tries everything: whether it can be solved, whether it is solved already, and whether
/// there is a shorter way than the known one. Same thread as its pool; needs an event loop.
class TaskSearch : public QObject
{
    Q_OBJECT
public:
    /// Lesson and pool must outlive it.
    TaskSearch(const Lesson &lesson, const Question &question, WorkerPool &pool, QObject *parent = nullptr);
    ~TaskSearch() override;

    void start();

Q_SIGNALS:
    /// problem: what is wrong with the task, in the present language; empty: nothing. shortest: the way that was found, as
    /// lesson.json has it; empty where none was looked for: the known one is the shortest.
    void finished(const QString &problem, const QString &shortest);

private:
    void searchFaults();
    void onFaultSearchFinished(const FaultSearchReport &report);
    Experiment experimentToRepair() const;
    void searchRepairs();
    void addMove();
    void tryNextRepair();
    void takeRepair(const RepairResult &result, const std::optional<Error> &error);

    const Lesson &m_lesson;
    const Question &m_question;
    WorkerPool &m_pool;
    ScratchFolder m_folder;
    std::unique_ptr<MinimalFaultSearch> m_faultSearch;
    std::unique_ptr<RepairChecker> m_repairChecker;
    std::unique_ptr<RepairFilter> m_filter;
    std::set<QList<Step>> m_reached; ///< Every list of steps within m_moves moves, valid or not.
    QList<QList<Step>> m_frontier;   ///< Those that take exactly m_moves.
    QList<QList<Step>> m_repairs;    ///< Those of them that still need the full check.
    bool m_addsLease = false;
    int m_moves = 0;
};

} // namespace retrylab
