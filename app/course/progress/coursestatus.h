#pragma once

#include "course/progress/progress.h"

#include <QStringList>

namespace retrylab {

/// Whether every prediction has been graded, right or wrong, and every task solved.
bool isLessonFinished(const Lesson &lesson, const Progress &progress);

/// How many of its predictions were wrong when they were last answered.
int missedAnswers(const Lesson &lesson, const Progress &progress);

/// The ID of the first further code review without answers. Once all have some, it is the one after `current`.
QString anotherReview(const Progress &progress, const QString &current);

/// Whether the learner has finished all the lessons that this one has replaced on the core path.
bool hasFinishedPredecessors(const QString &id, const QList<Lesson> &lessons, const Progress &progress);

/// How much of the built-in course a learner has done.
struct CourseStatus
{
    struct Item
    {
        QString id;
        QString title; ///< In the current language.
    };
    QList<Item> left; ///< The unfinished core items, in course order.
    int coreItems = 0;
    int minutesLeft = 0;
    int practiceDone = 0, practiceItems = 0;
    StageWarnings warnings; ///< Of the stages that have passed.

    int coreDone() const { return coreItems - int(left.size()); }
    bool isLeft(const QString &id) const;
    /// "Core path: 3 of 21 done"
    QString coreText() const;
    /// "Optional practice: 2 of 57 done"
    QString practiceText() const;
};

CourseStatus courseStatusOf(const QList<Lesson> &lessons, const Progress &progress);

} // namespace retrylab
