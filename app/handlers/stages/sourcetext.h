#pragma once

#include "support/base/error.h"

#include <QByteArray>

namespace retrylab {

/// The contents of the file, which must be a regular file of at most 1 MiB. Blocks.
Result<QByteArray> readSourceBytes(const QString &path);

/// Encodes as UTF-8, with the line endings and the UTF-8 byte-order mark of `previous`, the bytes that it replaces.
QByteArray encodeSource(const QString &text, const QByteArray &previous);

} // namespace retrylab
