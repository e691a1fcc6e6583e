#pragma once

#include "classroom/grading/grader.h"
#include "export/sheet/sheet.h"

namespace retrylab {

/// One row per student: the name, each stage, the score and the note.
Sheet gradeSheet(const QList<Grade> &grades);

} // namespace retrylab
