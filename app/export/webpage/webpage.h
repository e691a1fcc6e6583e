#pragma once

#include "export/runfile/runfile.h"

namespace retrylab {

inline constexpr qsizetype maxWebPageBytes = 2'000'000;

/// Exports runs as one self-contained web page in every language. It steps through them like the app, shows them as text if
/// scripts are blocked, and can be opened with readRuns(). Fails if the page would exceed maxWebPageBytes.
///
/// It switches the application's language while it works, so do not call it in a process with a window.
Result<QByteArray> webPage(const QList<SavedRun> &runs);

} // namespace retrylab
