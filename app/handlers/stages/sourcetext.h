#pragma once

#include "support/base/error.h"

#include <QByteArray>

namespace retrylab {

/// The contents of the file, which must be a regular file of at most 1 MiB. Blocks.
Result<QByteArray> readSourceBytes(const QString &path);

/// Decodes source code with textOf(). An encoding declaration (PEP 263) is changed to UTF-8, in which the text will be saved.
Result<QString> decodeSource(const QByteArray &bytes);
/// Encodes as UTF-8, with the line endings and the UTF-8 byte-order mark of `previous`, the bytes that it replaces.
QByteArray encodeSource(const QString &text, const QByteArray &previous);

} // namespace retrylab
