#pragma once

#include <QByteArrayView>
#include <QFileDevice>

// Operations that Qt lacks, or whose errors it does not report. Each string is the system's error message, or empty on success.
namespace retrylab {

/// On Windows, a folder always inherits the permissions of its parent, which are private in the user's profile.
enum class FolderAccess { Usual, Private };
QString createDirectory(const QString &path, FolderAccess access = FolderAccess::Usual);
/// Removes the permissions of everyone but the owner. Does nothing on Windows.
void makePrivate(const QString &folder);
/// For a file opened unbuffered. Network file systems may report a full disk only when the file is synced.
/// On Windows it does not sync; QSaveFile::commit() does.
QString writeAndSync(QFileDevice &file, QByteArrayView data);

} // namespace retrylab
