#pragma once

#include "support/base/error.h"

#include <QString>

// Retry Lab deletes only folders that it has created. A marker file identifies them, also after a crash.
namespace retrylab {

inline constexpr QLatin1StringView ownFolderMarker(".retrylab-owned");

/// Creates a private folder with the marker. Fails if the name is taken, or if the parent is missing.
Result<> createOwnFolder(const QString &path);
/// Restores the marker of a folder from createOwnFolder(), in case another program has deleted it.
Result<> markOwnFolder(const QString &path);
/// Removes the marker: the folder is now the user's.
void releaseOwnFolder(const QString &path);

/// The only function that deletes a folder with its contents. The folder must have the marker, or lie inside one that has it or
/// inside one of appFolders(). Never follows a link, and also deletes subfolders without permissions. The marker goes last, so a
/// later call can finish the work. Returns whether the folder was deleted.
bool removeOwnFolder(const QString &path);

} // namespace retrylab
