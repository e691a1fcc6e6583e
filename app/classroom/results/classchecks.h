#pragma once

#include "classroom/results/classroom.h"

namespace retrylab {

/// Notes each learner whose history begins exactly like another's, as it does after copying a progress file.
QList<Classroom::Note> matchingAnswerNotes(const QList<Classroom::Learner> &learners);

/// Notes each learner who answered a different version of a lesson than the one in `lessons`.
/// A lesson that is not there is compared between the learners.
QList<Classroom::Note> lessonVersionNotes(const QList<Classroom::Learner> &learners, const QList<Lesson> &lessons);

} // namespace retrylab
