#include "handlers/checks/requestfile.h"

#include <sqlite3.h>

namespace retrylab::requestfile {

namespace {

/// A connection that never calls fsync, because the file is temporary.
class Connection
{
public:
    explicit Connection(const QString &path, int flags = SQLITE_OPEN_READWRITE) : m_path(path)
    {
        sqlite3_open_v2(path.toUtf8().constData(), &m_handle, flags, nullptr);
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
    Result<> toResult(bool succeeded) const
    {
        if (succeeded)
            return Done{};
        const bool isFull = sqlite3_errcode(m_handle) == SQLITE_FULL;
        return Error{isFull ? ErrorCode::DiskFull : ErrorCode::CannotCreate, m_path, QString::fromUtf8(sqlite3_errmsg(m_handle))};
    }

private:
    QString m_path;
    sqlite3 *m_handle = nullptr;
};

} // namespace

Result<> create(const QString &path, Journal journal)
{
    const Connection file(path, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE);
    return file.toResult((journal != Journal::Wal || file.run("PRAGMA journal_mode=WAL")) // Only WAL mode is persistent.
                         && file.run("BEGIN;"
                                     "CREATE TABLE jobs(id INTEGER PRIMARY KEY, payload TEXT NOT NULL);"
                                     "CREATE TABLE requests(scope TEXT NOT NULL, rid TEXT NOT NULL, payload TEXT NOT NULL,"
                                     " result INTEGER NOT NULL, PRIMARY KEY(scope, rid));"
                                     "COMMIT"));
}

Contents inspect(const QString &path)
{
    const Connection file(path);
    Contents contents{.intact = true, .records = file.value("SELECT COUNT(*) FROM requests").toLongLong()};
    return file.readJobs(contents.jobs) && file.value("PRAGMA integrity_check(1)") == "ok" ? contents : Contents();
}

Result<> deleteRecords(const QString &path)
{
    const Connection file(path);
    return file.toResult(file.run("DELETE FROM requests"));
}

} // namespace retrylab::requestfile
