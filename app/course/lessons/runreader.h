#pragma once

#include "course/lessons/jsonfields.h"
#include "course/lessons/lesson.h"

namespace retrylab {

/// Reads an element of "runs" in lesson.json. place is its JSON path, for error messages.
LessonRun readRun(const QJsonValue &value, const QString &place, JsonProblems &problems);

/// Reads the "picture" of a lesson.
CommitCut readPicture(const QJsonValue &value, const QString &place, JsonProblems &problems);

} // namespace retrylab
