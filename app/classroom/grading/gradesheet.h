#pragma once

#include "classroom/grading/grader.h"
#include "export/sheet/sheet.h"

namespace retrylab {

/// One row per student: the name, each stage, the score, the note, the status and the platform's ID.
Sheet gradeSheet(const QList<Grade> &grades, bool showsNotes = true, const Assignment &assignment = handlerAssignment());

} // namespace retrylab
