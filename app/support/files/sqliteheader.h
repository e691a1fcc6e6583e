#pragma once

#include <QByteArray>
#include <QString>

namespace retrylab {

constexpr qint64 sqliteHeaderSize = 100; ///< Bytes (sqlite.org/fileformat2.html#the_database_header).

/// The first sqliteHeaderSize bytes of a file; empty if it is shorter, null if it cannot be read. Reads through SQLite's VFS,
/// because closing our own descriptor would release this process's locks on the file (sqlite.org/howtocorrupt.html, 2.2).
QByteArray headerOf(const QString &path);
/// The same for the first count bytes.
QByteArray firstBytesOf(const QString &path, int count);

} // namespace retrylab
