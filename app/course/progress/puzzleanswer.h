#pragma once

#include "course/lessons/lesson.h"

namespace retrylab {

/// A stored solution of a break task as sentences, in the current language: "Killed a process once. Forced a timeout twice."
QString puzzleAnswerText(const Lesson &lesson, const Question &question, const QString &answer);

} // namespace retrylab
