#pragma once

#include "storage/labfile/settings.h"
#include "support/base/error.h"

#include <QByteArray>
#include <QSqlDatabase>
#include <QStringList>

struct sqlite3;

// What the lab file and the file of the services outside have in common.
namespace retrylab {

/// What tells a kind of file from others, in its header (sqlite.org/fileformat2.html#application_id).
struct FileMark
{
    quint32 applicationId = 0;
    quint32 formatVersion = 0; ///< The newest that this program knows; user_version in the header.
};

/// Is this a file of that kind? Reads its header and changes not one byte.
Result<> inspectFile(const QString &path, FileMark mark);

/// Scratch is for a private file that need not outlive a power cut: it is not synced, and may be written without a rename.
enum class FileCare { Durable, Scratch };
/// Makes a file with these tables in one rename, so that no half-made file is ever seen. Refuses to replace anything,
/// and removes the side files that an earlier database of that name has left.
/// Its folder must be there: one that a signal has just removed must not come back.
Result<> createFile(const QString &path, FileMark mark, const QStringList &tables, FileCare care = FileCare::Durable);

/// Opens a connection of Qt's that never creates the file. Removing it is the caller's duty.
/// uriQuery: more of the parameters of an SQLite URI, as "vfs=name".
Result<QSqlDatabase> openConnection(const QString &name, const QString &path, const FileSettings &settings,
                                    const QString &uriQuery = {});
/// The same in two steps. The first reads nothing; the second does, and so waits for a lock like any statement.
Result<QSqlDatabase> openUnread(const QString &name, const QString &path, int lockWaitMs, const QString &uriQuery = {});
Result<> applySettings(const QSqlDatabase &connection, const QString &path, const FileSettings &settings);

/// SQLite's own connection; null where it could not be opened.
sqlite3 *handleOf(const QSqlDatabase &connection);
/// Whether the file that a connection has open still is the one of that name: else what it says of rows is about a file
/// that nobody can find any more.
Result<> isStillThere(const QSqlDatabase &connection, const QString &path);

/// What a failed statement means, by SQLite's result code.
Error errorFromSql(const class QSqlError &error, const QString &path);
Error errorFromSql(const class QSqlQuery &query, const QString &path);
/// SQLite's primary result code; 0 where the error is not SQLite's.
int sqliteCode(const class QSqlError &error);

/// Stops SQLite from counting its allocations under a global lock. Call it before any other use of SQLite.
void disableSqliteMemoryStatistics();

/// SQLite's version as the library in use tells it.
QString sqliteVersion();

} // namespace retrylab
