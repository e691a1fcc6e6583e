#pragma once

#include "classroom/gradebook/gradebookmatch.h"

namespace retrylab {

/// The number in a folder's name is a participant's, or since Moodle 4.1 a group's, and the two can be equal. So a participant
/// must match by number and name. The worksheet has no group IDs, so a group matches by its name in the column "Group".
QList<StudentMatch> matchMoodleStudents(const Gradebook &book, const QList<Submission> &submissions);

} // namespace retrylab
