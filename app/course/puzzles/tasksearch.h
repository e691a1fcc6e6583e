#pragma once

#include "course/lessons/lesson.h"
#include "course/lessons/repairchecker.h"
#include "course/puzzles/repairfilter.h"

#include <QStringList>

#include <memory>
#include <set>

namespace retrylab {

/// Searches the repairs of a repair task, to find out whether it can be solved, is solved already, or has a shorter solution than
/// the stated one. It needs an event loop in the thread of its pool.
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
    Experiment experimentToRepair() const;
    void addMove();
    void tryNextRepair();
    void takeRepair(const RepairResult &result, const std::optional<Error> &error);

    const Lesson &m_lesson;
    const Question &m_question;
    WorkerPool &m_pool;
    std::unique_ptr<RepairChecker> m_repairChecker;
    std::unique_ptr<RepairFilter> m_filter;
    std::set<QList<Step>> m_reached; ///< Every list of steps within m_moves moves, valid or not.
    QList<QList<Step>> m_frontier;   ///< Those that take exactly m_moves.
    QList<QList<Step>> m_repairs;    ///< Those of them that still need the full check.
    bool m_addsLease = false;
    int m_moves = 0;
};

} // namespace retrylab
