#pragma once

#include "course/lessons/lesson.h"

#include <QStringList>

namespace retrylab {

/// The ID of the summary, which is the last item of the core path.
inline constexpr QStringView kCourseSummaryId = u"summary";
/// The ID of the item between the two sittings.
inline constexpr QStringView kSittingRecapId = u"end-of-first-sitting";

/// A title and a Markdown text, in each language.
struct CourseText
{
    QMap<QString, QString> titles, bodies;

    QString title() const; ///< In the current language.
    QString body() const;
};

/// A lesson or a coding stage on the core path.
struct CourseItem
{
    QString id;
    int minutes = 0; ///< An estimate.
    /// The lessons that were in its place in an earlier version. They are optional now, and finishing them all finishes this
    /// item.
    QStringList replaces = {};
};

/// A part of the core path. Its text states what the part shows.
struct CoursePart
{
    QList<CourseItem> items;
    CourseText text;
    int sitting = 1;
};

/// The assignment whose five stages make up the score.
inline const QString kHandlerAssignmentId = QStringLiteral("handler");

/// A step in one of the coding assignments. Its text states the task.
struct CourseStage
{
    QString id; ///< Of the course item, and the same as programStageId().
    QString assignment;
    int number = 0; ///< The same as programStageNumber().
    CourseText text;
};

/// The built-in lessons on one topic. Those that are not on the core path are optional practice.
struct CourseUnit
{
    QStringList lessons; ///< IDs in teaching order: the lessons and exercises, then the tasks.
    Lesson recap;        ///< The unit's terms. It has no runs or questions, and its title is the unit's.
};

/// The path through the built-in lessons, from resources/course.
struct Course
{
    QList<CoursePart> core;
    QList<CourseStage> stages;
    QList<CourseUnit> units;
    QStringList wasOptional; ///< The IDs of the lessons that joined the core path after they had been optional.
    CourseText sittingRecap; ///< Ends the first sitting, as the summary ends the second.

    /// Without the recap and the summary.
    QList<CourseItem> coreItems() const;
    /// The estimate for the first or the second sitting.
    int minutesOf(int sitting) const;
    /// The unit's lessons that are not on the core path.
    QStringList practiceOf(const CourseUnit &unit) const;
    /// The IDs of the code reviews that are not on the core path.
    QStringList furtherReviews() const;
    /// The IDs of the core items, then those of the optional practice, which ends with the further reviews.
    QStringList order() const;
    /// Null if the ID is not a stage's.
    const CourseStage *stage(const QString &id) const;
    /// The IDs of the assignments, in course order.
    QStringList assignments() const;
    QList<CourseStage> stagesOf(const QString &assignment) const;
    /// "Stage 3: Crash" or "Assignment: Outbox", in the current language.
    QString stageTitle(const CourseStage &stage) const;
};

const Course &builtInCourse();

/// The built-in lessons and the code reviews. Waits for the resources to be parsed.
QList<Lesson> courseLessons();

/// A teacher's lessons come first and keep their order.
QList<Lesson> inCourseOrder(QList<Lesson> lessons);

} // namespace retrylab
