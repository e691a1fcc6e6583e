#pragma once

#include "cli/options.h"
#include "model/events/event.h"

namespace retrylab {

/// Why runs cannot be saved to this path, checked before anything runs. Empty if they can, or if the path is empty.
QString problemOfSaveRun(const QString &typedPath);
bool isPageName(const QString &typedPath);

/// Writes the files that --save-run and `page -o` ask for, and says so on standard error. Returns false after reporting an error.
bool saveRequestedRuns(const Options &options, const QList<Recording> &runs);

} // namespace retrylab
