#pragma once

#include "cli/options.h"
#include "cli/replacing.h"
#include "model/events/event.h"

namespace retrylab {

/// Checks a name before anything runs. An empty one passes.
Result<> checkRunsOutput(const QString &typedPath, OutputKind kind, bool force);
bool isPageName(const QString &typedPath);

/// Writes the files that --save-run and `page -o` ask for, and says so on standard error. Returns false after reporting an error.
bool saveRequestedRuns(const Options &options, const QList<Recording> &runs);

} // namespace retrylab
