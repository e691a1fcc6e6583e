#include "course/puzzles/tasksearch.h"

#include "course/lessons/repairmoves.h"
#include "course/lessons/repairrules.h"
#include "course/lessons/tasks.h"
#include "support/i18n/contexts.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <utility>

namespace retrylab {

namespace {

QString tooFewText(const Question &question, int moves)
{
    return LessonText::tr("task “%1” cannot be solved within the move limit of %2").arg(question.id).arg(moves);
}

} // namespace

TaskSearch::TaskSearch(const Lesson &lesson, const Question &question, WorkerPool &pool, QObject *parent)
    : QObject(parent), m_lesson(lesson), m_question(question), m_pool(pool)
{
}

TaskSearch::~TaskSearch() = default;

Experiment TaskSearch::experimentToRepair() const
{
    Experiment given = originalRun(*m_lesson.run(m_question.wanted.fact.run), m_question).experiment;
    if (m_addsLease)
        given.design.leaseSeconds = offeredLease(m_question.task);
    return given;
}

/// If the task offers a lease, this is repeated with the lease as the first move.
void TaskSearch::start()
{
    const Experiment given = experimentToRepair();
    m_moves = m_addsLease ? 1 : 0;
    m_filter = std::make_unique<RepairFilter>(given, m_pool);
    connect(m_filter.get(), &RepairFilter::finished, this,
            [this](const QList<QList<Step>> &remaining, const std::optional<Error> &error) {
                if (error)
                    return Q_EMIT finished(error->text(), {});
                m_repairs = remaining;
                tryNextRepair();
            });
    m_reached = {given.design.steps};
    m_frontier = {given.design.steps};
    m_filter->start(m_frontier); // The unchanged design must fail.
}

/// Breadth-first search over edits. A stated solution is verified elsewhere, so it looks only for a shorter one.
void TaskSearch::addMove()
{
    const Task &task = m_question.task;
    ++m_moves;
    if (task.fewest > 0 && m_moves >= task.fewest) {
        if (task.fewest == 1 || offeredLease(task) == 0 || std::exchange(m_addsLease, true))
            return Q_EMIT finished({}, {});
        QMetaObject::invokeMethod(this, &TaskSearch::start, Qt::QueuedConnection); // It replaces the calling filter.
        return;
    }
    if (m_moves > task.mostMoves)
        return Q_EMIT finished(tooFewText(m_question, task.mostMoves), {});
    const QList<Step> offered = task.offered + m_lesson.run(m_question.wanted.fact.run)->experiment.design.steps;
    for (const QList<Step> &one : std::exchange(m_frontier, {})) {
        for (const QList<Step> &next : movedOnce(one, offered)) {
            if (m_reached.insert(next).second)
                m_frontier << next;
        }
    }
    QList<QList<Step>> candidates = m_frontier;
    Design design = experimentToRepair().design;
    candidates.removeIf([&](const QList<Step> &steps) { // These earn no star, however short they are.
        design.steps = steps;
        return lockMisuseIn(task, design).has_value();
    });
    m_filter->start(candidates);
}

void TaskSearch::tryNextRepair()
{
    if (m_repairs.isEmpty())
        return addMove();
    Experiment repaired = experimentToRepair();
    const Design before = repaired.design;
    repaired.design.setSteps(m_repairs.takeFirst());
    m_repairChecker = std::make_unique<RepairChecker>(repaired, before, m_pool);
    connect(m_repairChecker.get(), &RepairChecker::finished, this, &TaskSearch::takeRepair, Qt::QueuedConnection);
    m_repairChecker->start();
}

void TaskSearch::takeRepair(const RepairResult &result, const std::optional<Error> &error)
{
    m_repairChecker.reset();
    if (error)
        return Q_EMIT finished(error->text(), {});
    if (result.end != RepairResult::End::Holds)
        return tryNextRepair();
    if (m_moves == 0)
        return Q_EMIT finished(LessonText::tr("task “%1” is already solved at the start").arg(m_question.id), {});
    QJsonArray steps;
    for (Step step : result.shown.experiment.design.steps)
        steps.append(stepId(step));
    const QString shortest = QStringLiteral("\"solution\": %1")
                                 .arg(QString::fromUtf8(QJsonDocument(steps).toJson(QJsonDocument::Compact)));
    const int known = m_question.task.fewest;
    const QString wrong = LessonText::tr("task “%1” can be solved with fewer moves: %2").arg(m_question.id).arg(m_moves);
    Q_EMIT finished(known > 0 ? wrong : QString(), shortest);
}

} // namespace retrylab
