#pragma once

#include "support/base/error.h"

#include <QByteArray>

namespace retrylab {

/// The size limit of a hand-in file, and of the data in it after decompression.
inline constexpr qsizetype kHandInSizeLimit = 20'000'000;

/// The JSON embedded in a hand-in: PDF, HTML, MHTML or Markdown, recognised by content.
/// An error gives only the reason; the caller names the file.
Result<QByteArray> handInData(const QByteArray &file);
/// The reason that handInData() gives for a file without any sign of a hand-in.
QString noHandInDataText();

} // namespace retrylab
