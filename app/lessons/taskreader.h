#pragma once

#include "lessons/jsonfields.h"
#include "lessons/lesson.h"

namespace retrylab {

/// The rest of a question "break" or "mend", whose run is known. runs: those of the lesson, as they were written.
void readBreak(const Lesson &lesson, const QJsonArray &runs, JsonFields &fields, Question &question);
void readRepair(const Lesson &lesson, JsonFields &fields, Question &question);

} // namespace retrylab
