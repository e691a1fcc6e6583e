#pragma once

#include "export/runfile/runfile.h"

namespace retrylab {

/// The data of a larger page is compressed.
inline constexpr qsizetype maxPlainPageBytes = 2'000'000;
/// The limits of the file, and of the JSON of all its runs. The text version lists every row of a run that is not traffic,
/// so its JSON is limited to maxPlainPageBytes. Traffic usually reaches the limit of the JSON first, which is
/// checked before any other work.
inline constexpr qsizetype maxWebPageBytes = 8'000'000, maxWebPageRunBytes = 20'000'000;

/// Exports runs as one self-contained web page in every language. It steps through them like the app, shows them as text if
/// scripts are blocked, and can be opened with readRuns(). If a limit is exceeded, the error names the step that is to blame.
///
/// It switches the application's language while it works, so do not call it in a process with a window.
Result<QByteArray> webPage(const QList<SavedRun> &runs);

} // namespace retrylab
