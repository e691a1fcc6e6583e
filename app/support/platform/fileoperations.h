#pragma once

#include <QByteArrayView>
#include <QFile>

#include <memory>

// Operations that Qt lacks, or whose errors it does not report. Each string is the system's error message, or empty on success.
namespace retrylab {

/// Replaces the target, and never falls back to copying.
QString renameFile(const QString &from, const QString &to);
QString createDirectory(const QString &path);
/// For a file opened unbuffered. Network file systems may report a full disk only when the file is synced.
/// On Windows it does not sync; QSaveFile::commit() does.
QString writeAndSync(QFileDevice &file, QByteArrayView data);

/// A new file that disappears with the process unless nameFile() is called. Null if O_TMPFILE is not supported there,
/// or if half of the allowed file descriptors are in use.
std::unique_ptr<QFile> openUnnamedFile(const QString &folder);
QString nameFile(const QFile &unnamed, const QString &path);

} // namespace retrylab
