#pragma once

#include "base/error.h"

#include <QStringList>

namespace retrylab {

/// The error for a file or folder that could not be written. Explains the usual causes, followed by the system's message.
Error writeError(const QString &path, const QString &systemMessage);

/// Like QDir::mkpath(), but a failure names its cause.
Result<> createFolder(const QString &path);
/// The folders above an absolute path that do not exist, outermost first.
QStringList missingFoldersOf(const QString &path);

} // namespace retrylab
