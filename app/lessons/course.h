#pragma once

#include "lessons/lesson.h"

#include <QStringList>

namespace retrylab {

/// A part of the built-in course.
struct CourseUnit
{
    QStringList lessons; ///< IDs in teaching order: the lessons and exercises, then the tasks.
    Lesson recap;        ///< The unit's terms. It has no runs or questions, and its title is the unit's.
};

/// The path through the built-in lessons, from resources/course.
struct Course
{
    QList<CourseUnit> units;
    QStringList chapterExercises; ///< The IDs of the textbook chapter's exercises, in its order.
};

const Course &builtInCourse();

} // namespace retrylab
