#pragma once

#include "base/error.h"

#include <QByteArray>

namespace retrylab {

/// A file that is there is replaced, whole or not at all. Waits for the disk.
/// Never replaces a database, and replaces a design or run file only with another of its kind (ErrorCode::BadArgument).
Result<> writeWhole(const QString &path, const QByteArray &data);
/// A file's name is kept in its folder: a new one outlives a power cut only when that has been synced too.
void syncFolderOf(const QString &path);

} // namespace retrylab
