#pragma once

#include "runfile/runfile.h"

namespace retrylab {

inline constexpr qsizetype maxWebPageBytes = 2'000'000;

/// Runs as one web page that needs nothing else and asks nobody for anything: stepped as in the app, in every language, and
/// without scripts still the story in words. It is a file of runs, too: readRuns() takes it.
/// Refuses what would be longer than maxWebPageBytes. Goes through all languages: not for a process with a window.
Result<QByteArray> webPage(const QList<SavedRun> &runs);

} // namespace retrylab
