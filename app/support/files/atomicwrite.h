#pragma once

#include "support/base/error.h"

#include <QByteArray>

namespace retrylab {

enum class FileAccess {
    Usual,
    Private, ///< Only this user can read the file.
};

/// Writes a file atomically and durably: writes a temporary file, syncs it, renames it over the target and syncs the directory.
/// Blocks on the disk.
/// Never replaces a database, and replaces a design or run file only with another of its kind (ErrorCode::BadArgument).
Result<> writeWhole(const QString &path, const QByteArray &data, FileAccess access = FileAccess::Usual);
/// The checks that writeWhole() makes before it writes.
Result<> checkReplaceable(const QString &path, const QByteArray &data);
/// Calls fsync on the parent directory, without which a new directory entry may not survive a power cut.
void syncFolderOf(const QString &path);
/// Like createFolder(), but the new folders survive a power cut. Use it for a folder that holds the user's work.
Result<> createDurableFolder(const QString &path);

} // namespace retrylab
