#pragma once

#include "support/base/error.h"

#include <QByteArray>

namespace retrylab {

/// Writes a file atomically: writes a temporary file, syncs it and renames it over the target. Blocks on the disk.
/// Never replaces a database, and replaces a design or run file only with another of its kind (ErrorCode::BadArgument).
Result<> writeWhole(const QString &path, const QByteArray &data);
/// The checks that writeWhole() makes before it writes.
Result<> checkReplaceable(const QString &path, const QByteArray &data);
/// Calls fsync on the parent directory, without which a new directory entry may not survive a power cut.
void syncFolderOf(const QString &path);

} // namespace retrylab
