#include "storage/labfile/sqlitefile.h"

#include "storage/labfile/diskfiles.h"
#include "support/base/logging.h"
#include "support/files/filelock.h"
#include "support/files/sqliteheader.h"
#include "support/files/writeerror.h"
#include "support/platform/nativepath.h"

#include <QFile>
#include <QFileInfo>
#include <QHash>
#include <QMutex>
#include <QSqlDriver>
#include <QSqlError>
#include <QSqlQuery>
#include <QUrl>
#include <QUuid>
#include <QVariant>
#include <QtEndian>

#include <sqlite3.h>

namespace retrylab {

namespace {

bool isWritableWithFolder(const QFileInfo &file)
{
    return file.isWritable() && QFileInfo(file.absolutePath()).isWritable();
}

/// Fills a new, private file; the caller renames it into place.
Result<> fill(const QString &path, FileMark mark, const QStringList &tables, FileCare care)
{
    const QString name = QUuid::createUuid().toString();
    Result<> result = Done{};
    {
        QSqlDatabase db = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), name);
        db.setDatabaseName(nativePath(path));
        if (!db.open()) {
            result = errorFromSql(db.lastError(), path);
        } else {
            QSqlQuery query(db);
            const bool durable = care == FileCare::Durable;
            const QStringList marked{QStringLiteral("PRAGMA synchronous=%1").arg(durable ? 2 : 0),
                                     QStringLiteral("PRAGMA journal_mode=MEMORY"), // Nobody needs to roll a draft back.
                                     QStringLiteral("BEGIN"),
                                     QStringLiteral("PRAGMA application_id=%1").arg(mark.applicationId),
                                     QStringLiteral("PRAGMA user_version=%1").arg(mark.formatVersion)};
            for (const QString &sql : marked + tables + QStringList{QStringLiteral("COMMIT")}) {
                if (!query.exec(sql)) {
                    result = errorFromSql(query, path);
                    break;
                }
            }
        }
    }
    QSqlDatabase::removeDatabase(name);
    return result;
}

/// The bytes of each kind of empty scratch file. A search needs thousands, and copying is much faster than running the DDL.
class EmptyFileCache
{
public:
    QByteArray find(const QString &schema)
    {
        const QMutexLocker lock(&m_mutex);
        return m_images.value(schema);
    }
    void insert(const QString &schema, const QString &path)
    {
        const QMutexLocker lock(&m_mutex);
        QFile file(path);
        if (const QByteArray image = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray(); image.size() == file.size())
            m_images.insert(schema, image);
    }

private:
    QMutex m_mutex;
    QHash<QString, QByteArray> m_images;
};

} // namespace

int sqliteCode(const QSqlError &error)
{
    return error.nativeErrorCode().toInt() & 0xff;
}

Error errorFromSql(const QSqlQuery &query, const QString &path)
{
    return errorFromSql(query.lastError(), path);
}

Error errorFromSql(const QSqlError &error, const QString &path)
{
    const QString detail = error.databaseText().isEmpty() ? error.driverText() : error.databaseText();
    qCDebug(fileLog) << "SQLite error" << error.nativeErrorCode() << "in" << path;
    if ((sqliteCode(error) == SQLITE_BUSY || sqliteCode(error) == SQLITE_IOERR) && !supportsDatabaseLocks(path))
        return {ErrorCode::NoFileLocks, path, {}};
    // SQLite reports only some failed writes as SQLITE_FULL.
    if ((sqliteCode(error) == SQLITE_CANTOPEN || sqliteCode(error) == SQLITE_IOERR) && isDiskNearlyFull(QFileInfo(path).path()))
        return {ErrorCode::DiskFull, path, detail};
    switch (sqliteCode(error)) {
    case SQLITE_BUSY:
    case SQLITE_LOCKED: return {ErrorCode::Locked, path, detail};
    case SQLITE_CANTOPEN: // It, or the journal beside it.
        if (!QFileInfo::exists(path))
            return {ErrorCode::FileMissing, path, detail};
        return {isWritableWithFolder(QFileInfo(path)) ? ErrorCode::Sql : ErrorCode::FileNotWritable, path, detail};
    case SQLITE_FULL: return {ErrorCode::DiskFull, path, detail};
    case SQLITE_READONLY:
    case SQLITE_PERM: return {ErrorCode::FileNotWritable, path, detail};
    case SQLITE_ERROR: // Tables that were there: somebody has emptied the file.
        return {detail.startsWith(u"no such table") ? ErrorCode::Corrupt : ErrorCode::Sql, path, detail};
    case SQLITE_CORRUPT: return {ErrorCode::Corrupt, path, detail};
    case SQLITE_NOTADB: return {ErrorCode::NotADatabase, path, {}};
    default: return {ErrorCode::Sql, path, detail};
    }
}

sqlite3 *handleOf(const QSqlDatabase &connection)
{
    const QVariant handle = connection.driver()->handle();
    return connection.isOpen() ? *static_cast<sqlite3 *const *>(handle.constData()) : nullptr;
}

Result<> isStillThere(const QSqlDatabase &connection, const QString &path)
{
    sqlite3 *handle = handleOf(connection);
    if (!handle)
        return errorFromSql(connection.lastError(), path);
    int moved = 0; // sqlite.org/c3ref/c_fcntl_begin_atomic_write.html, SQLITE_FCNTL_HAS_MOVED
    sqlite3_file_control(handle, "main", SQLITE_FCNTL_HAS_MOVED, &moved);
    if (moved == 0)
        return Done{};
    return Error{QFileInfo::exists(path) ? ErrorCode::FileReplaced : ErrorCode::FileMissing, path, {}};
}

void disableSqliteMemoryStatistics()
{
    sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);
}

QString sqliteVersion()
{
    return QString::fromLatin1(sqlite3_libversion());
}

Result<QSqlDatabase> openUnread(const QString &name, const QString &path, int lockWaitMs, const QString &uriQuery)
{
    QSqlDatabase db = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), name);
    // mode=rw: a file deleted meanwhile is an error, not an empty new database (sqlite.org/uri.html).
    QString uri = QStringLiteral("file:") + QString::fromLatin1(QUrl::toPercentEncoding(nativePath(path), "/"))
        + QStringLiteral("?mode=rw");
    if (!uriQuery.isEmpty())
        uri += u'&' + uriQuery;
    qCDebug(fileLog) << "opening database" << path;
    db.setDatabaseName(uri);
    db.setConnectOptions(QStringLiteral("QSQLITE_OPEN_URI;QSQLITE_BUSY_TIMEOUT=%1").arg(lockWaitMs));
    if (!db.open())
        return errorFromSql(db.lastError(), path);
    return db;
}

Result<> applySettings(const QSqlDatabase &connection, const QString &path, const FileSettings &settings)
{
    QSqlQuery query(connection);
    const QString wanted = journalWord(settings.journal);
    if (!query.exec(QStringLiteral("PRAGMA journal_mode=%1").arg(wanted)) || !query.next())
        return errorFromSql(query, path);
    // SQLite answers with the mode in force, and keeps the old one without an error where it cannot change.
    if (query.value(0).toString().compare(wanted, Qt::CaseInsensitive) != 0)
        return Error{ErrorCode::Locked, path, QStringLiteral("journal_mode=%1").arg(query.value(0).toString())};
    if (!query.exec(QStringLiteral("PRAGMA synchronous=%1").arg(int(settings.synchronous))))
        return errorFromSql(query, path);
    if (settings.checkpointsEachCommit)
        sqlite3_wal_autocheckpoint(handleOf(connection), 1);
    return Done{};
}

Result<QSqlDatabase> openConnection(const QString &name, const QString &path, const FileSettings &settings,
                                    const QString &uriQuery)
{
    auto db = openUnread(name, path, settings.lockWaitMs, uriQuery);
    if (db) {
        if (const auto set = applySettings(*db, path, settings); !set)
            return set.error();
    }
    return db;
}

Result<> inspectFile(const QString &path, FileMark mark)
{
    const QFileInfo info(path);
    if (info.isSymLink() && !info.exists())
        return Error{ErrorCode::DanglingLink, path, {}};
    if (!info.exists())
        return Error{ErrorCode::FileMissing, path, {}};
    if (info.isDir())
        return Error{ErrorCode::FileIsFolder, path, {}};
    if (!info.isFile()) // a pipe or a device, which would keep the reader waiting
        return Error{ErrorCode::NotADatabase, path, {}};
    const QByteArray header = headerOf(path);
    if (header.isNull())
        return Error{ErrorCode::FileNotReadable, path, {}};
    if (!header.startsWith(QByteArray("SQLite format 3\0", 16)))
        return Error{ErrorCode::NotADatabase, path, {}};
    if (qFromBigEndian<quint32>(header.constData() + 68) != mark.applicationId)
        return Error{ErrorCode::NotALabFile, path, {}};
    if (qFromBigEndian<quint32>(header.constData() + 60) > mark.formatVersion)
        return Error{ErrorCode::NewerLabFile, path, {}};
    if (!isWritableWithFolder(info))
        return Error{ErrorCode::FileNotWritable, path, {}};
    return Done{};
}

Result<> createFile(const QString &path, FileMark mark, const QStringList &tables, FileCare care)
{
    const QFileInfo info(path);
    if (info.isSymLink() && !info.exists())
        return Error{ErrorCode::DanglingLink, path, {}};
    if (info.exists())
        return Error{ErrorCode::FileExists, path, {}};
    if (const auto removed = removeOrphanedSideFiles(path); !removed)
        return removed;
    static EmptyFileCache cache;
    const QString schema = QStringLiteral("%1 %2 ").arg(mark.applicationId).arg(mark.formatVersion) + tables.join(u';');
    if (const QByteArray image = care == FileCare::Scratch ? cache.find(schema) : QByteArray(); !image.isEmpty()) {
        QFile copy(path);
        if (copy.open(QIODevice::WriteOnly | QIODevice::NewOnly | QIODevice::Unbuffered)) {
            if (copy.write(image) == image.size())
                return Done{};
            copy.remove(); // SQLite will report the cause below.
        }
    }
    if (!supportsDatabaseLocks(path)) // SQLite would wait for its busy timeout first.
        return Error{ErrorCode::NoFileLocks, path, {}};
    const QString draft = path + QStringLiteral(".new-") + QUuid::createUuid().toString(QUuid::Id128);
    QFile file(draft);
    if (!file.open(QIODevice::WriteOnly | QIODevice::NewOnly))
        return writeError(path, file.errorString());
    file.close();
    Result<> filled = fill(draft, mark, tables, care);
    if (filled && care == FileCare::Scratch)
        cache.insert(schema, draft);
    if (filled && !file.rename(path))
        filled = writeError(path, file.errorString());
    if (!filled) {
        filled = Error{filled.error().code, path, filled.error().detail}; // Nobody knows the draft.
        QFile::remove(draft);
        QFile::remove(draft + DiskFiles::suffix(1));
    }
    return filled;
}

} // namespace retrylab
