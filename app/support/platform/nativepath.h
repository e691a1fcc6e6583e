#pragma once

#include <QString>

namespace retrylab {

/// The path to pass to SQLite. On Windows, one that could exceed MAX_PATH (260) gets the extended-length prefix.
QString nativePath(const QString &path);

/// Removes a file if it exists. Windows cannot delete an open file, so this waits for processes that are closing it.
void removeFile(const QString &path);

} // namespace retrylab
