#pragma once

#include "support/base/error.h"

#include <QStringList>

class QIODevice;

namespace retrylab {

/// The error for a file or folder that could not be written. Explains the usual causes, followed by the system's message.
Error writeError(const QString &path, const QString &systemMessage);

/// The error for a disk that has failed to read or write, in the form in which SQLite reports it.
Error ioError(const QString &path, const QString &systemMessage = {});
/// Whether less than 1 MiB is free on the disk that holds this folder.
bool isDiskNearlyFull(const QString &folder);

/// A short write to an unbuffered file sets no error. This continues until all is written, or the device knows why it cannot be.
bool writeAll(QIODevice &file, const QByteArray &data);

/// Why a file of this size cannot be written there, found by writing a temporary one. Empty if that succeeds.
/// For QLockFile and others that do not report a cause.
QString causeOfWriteFailure(const QString &path, qsizetype size);

/// Like QDir::mkpath(), but a failure names its cause.
Result<> createFolder(const QString &path);
/// The folders above an absolute path that do not exist, outermost first.
QStringList missingFoldersOf(const QString &path);

} // namespace retrylab
