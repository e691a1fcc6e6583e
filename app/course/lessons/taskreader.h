#pragma once

#include "course/lessons/jsonfields.h"
#include "course/lessons/lesson.h"

namespace retrylab {

/// Read the task fields of a "break" or "mend" question whose run is already set. `runs` is the lesson's raw JSON array.
void readBreak(const Lesson &lesson, const QJsonArray &runs, JsonFields &fields, Question &question);
void readRepair(const Lesson &lesson, JsonFields &fields, Question &question);

} // namespace retrylab
