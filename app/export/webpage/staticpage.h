#pragma once

#include "export/runfile/runfile.h"

namespace retrylab {

/// The runs as HTML in the current language, for readers without scripts and for search engines. Answers open on request.
QByteArray staticPage(const QList<SavedRun> &runs);

} // namespace retrylab
