#pragma once

#include "course/lessons/grading.h"

namespace retrylab {

/// What must be run to know that a lesson is right: its own runs, every kill point that a learner could pick, and the known solutions of its tasks.
QList<LessonRun> runsToCheck(const Lesson &lesson);
/// What is wrong with the lesson, after those runs: a claim of its prose that does not hold, a result that is not there,
/// a question that every answer or none is right for. In the present language; empty if all is well.
QStringList problemsFound(const Lesson &lesson, const Findings &findings);

} // namespace retrylab
