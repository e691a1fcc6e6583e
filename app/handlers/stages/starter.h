#pragma once

#include "handlers/checks/assignment.h"
#include "support/base/error.h"

namespace retrylab {

/// The code that a student starts with in the course. Its comments are in the current language.
QString starterCode(const Assignment &assignment = handlerAssignment());
/// Whether the text is the current or the previous starter, with any comments.
bool isStarterCode(const QString &text, const Assignment &assignment = handlerAssignment());

/// Writes a starter for use without the window, with the task as its docstring. An assignment with a service also gets a copy of
/// services.py next to it, unless there is one. Fails if `path` exists. Returns the paths of the new files. Blocks.
Result<QStringList> writeStarter(const Assignment &assignment, const QString &path);

} // namespace retrylab
