#pragma once

#include "course/lessons/jsonfields.h"
#include "course/lessons/lesson.h"

namespace retrylab {

/// Read the task fields of a "break" or "mend" question whose run is already set.
void readBreak(JsonFields &fields, Question &question);
void readRepair(const Lesson &lesson, JsonFields &fields, Question &question);

} // namespace retrylab
