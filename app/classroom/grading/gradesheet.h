#pragma once

#include "classroom/grading/graderecord.h"
#include "export/sheet/sheet.h"

namespace retrylab {

/// One row per student: the name, each stage, the score, the note, the status, the platform's ID and the teacher's comment.
Sheet gradeSheet(const QList<GradeRecord> &records, const Assignment &assignment);

} // namespace retrylab
