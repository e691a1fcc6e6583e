#pragma once

#include "classroom/results/classroom.h"
#include "export/sheet/sheet.h"

namespace retrylab {

/// One row per question, with the correct answer and the most common mistake.
Sheet questionsSheet(const Classroom &classroom, const QList<Lesson> &lessons);
/// One row per learner, listing unfinished lessons among those that at least half the class has started.
Sheet learnersSheet(const Classroom &classroom, const QList<Lesson> &lessons);
/// One row per answer of each learner.
Sheet answersSheet(const Classroom &classroom, const QList<Lesson> &lessons);
/// The files that need the teacher's attention.
Sheet notesSheet(const Classroom &classroom);

} // namespace retrylab
