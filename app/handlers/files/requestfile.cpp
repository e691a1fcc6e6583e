#include "handlers/files/requestfile.h"

#include "handlers/tracing/servicecall.h"
#include "storage/labfile/recordingvfs.h"
#include "support/files/writeerror.h"

#include <QDir>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>

#include <sqlite3.h>

#include <utility>

namespace retrylab::requestfile {

namespace {

/// A connection that never calls fsync, because the file is temporary.
class Connection
{
public:
    explicit Connection(const QString &path, int flags = SQLITE_OPEN_READWRITE)
        : m_path(path), m_vfs(vfsName(), RecordingVfs::Capture::Kinds)
    {
        sqlite3_open_v2(path.toUtf8().constData(), &m_handle, flags, vfsName().toUtf8().constData());
        run("PRAGMA synchronous=OFF");
    }
    ~Connection() { sqlite3_close(m_handle); }
    Connection(const Connection &) = delete;
    Connection &operator=(const Connection &) = delete;

    bool run(const char *sql) const { return sqlite3_exec(m_handle, sql, nullptr, nullptr, nullptr) == SQLITE_OK; }
    /// The first column of the first row; null if there is none.
    QByteArray value(const char *sql) const
    {
        sqlite3_stmt *statement = nullptr;
        QByteArray text;
        if (sqlite3_prepare_v2(m_handle, sql, -1, &statement, nullptr) == SQLITE_OK && sqlite3_step(statement) == SQLITE_ROW)
            text = reinterpret_cast<const char *>(sqlite3_column_text(statement, 0));
        return sqlite3_finalize(statement) == SQLITE_OK ? text : QByteArray();
    }
    /// Returns false if the table cannot be read.
    bool readJobs(QMap<qint64, QString> &jobs) const
    {
        sqlite3_stmt *row = nullptr;
        if (sqlite3_prepare_v2(m_handle, "SELECT id, payload FROM jobs", -1, &row, nullptr) != SQLITE_OK)
            return false;
        while (sqlite3_step(row) == SQLITE_ROW)
            jobs.insert(sqlite3_column_int64(row, 0),
                        QString::fromUtf8(reinterpret_cast<const char *>(sqlite3_column_text(row, 1))));
        return sqlite3_finalize(row) == SQLITE_OK;
    }
    /// Closing can checkpoint, so only then is it known whether the disk has failed.
    std::optional<Error> close()
    {
        sqlite3_close(std::exchange(m_handle, nullptr));
        return m_vfs.takeFailure(m_path);
    }
    Result<> closeWith(bool succeeded)
    {
        const QString message = QString::fromUtf8(sqlite3_errmsg(m_handle));
        if (const auto failure = close())
            return *failure;
        return succeeded ? Result<>(Done{}) : Error{ErrorCode::Sql, m_path, message};
    }

private:
    QString vfsName() const { return QStringLiteral("retrylab-program-%1").arg(quintptr(this)); }

    QString m_path;
    RecordingVfs m_vfs;
    sqlite3 *m_handle = nullptr;
};

QString ledgerPathOf(const QString &database)
{
    return QFileInfo(database).dir().filePath(kLedgerName);
}

QList<Effect> readLedger(const QString &path)
{
    QList<Effect> effects;
    QFile file(path);
    for (const bool isOpen = file.open(QIODevice::ReadOnly); isOpen && !file.atEnd();) {
        const QJsonObject row = QJsonDocument::fromJson(file.readLine()).object();
        effects.append({effects.size() + 1, row[u"key"].isString() ? std::optional(row[u"key"].toString()) : std::nullopt,
                        row[u"scope"].toString(), row[u"payload"].toString(), qRound64(row[u"expires"].toDouble() * 1e6)});
    }
    return effects;
}

} // namespace

Result<> create(const QString &path, Journal journal, const QString &schema, bool hasLedger)
{
    if (QFile ledger(ledgerPathOf(path)); hasLedger && !ledger.open(QIODevice::WriteOnly))
        return writeError(ledger.fileName(), ledger.errorString());
    Connection file(path, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE);
    const QByteArray statements = schema.toUtf8().replace("(\n  ", "(").simplified();
    return file.closeWith((journal != Journal::Wal || file.run("PRAGMA journal_mode=WAL")) // Only WAL mode is persistent.
                          && file.run(QByteArray("BEGIN;" + statements + "COMMIT").constData()));
}

Result<Contents> inspect(const QString &path)
{
    Connection file(path);
    Contents contents{.intact = true, .records = file.value("SELECT COUNT(*) FROM requests").toLongLong()};
    const bool isUndamaged = file.value("PRAGMA integrity_check(1)") == "ok";
    if (!isUndamaged || !file.readJobs(contents.jobs))
        contents = {};
    // The program itself may have changed the permissions, or put a folder in place of the journal.
    if (const auto failure = file.close(); failure && failure->code != ErrorCode::FileNotWritable)
        return *failure;
    contents.isDamaged = !isUndamaged;
    contents.effects = readLedger(ledgerPathOf(path));
    return contents;
}

Result<> deleteRecords(const QString &path)
{
    Connection file(path);
    return file.closeWith(file.run("DELETE FROM requests"));
}

} // namespace retrylab::requestfile
