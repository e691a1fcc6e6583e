#pragma once

#include "storage/labfile/sqlitefile.h"

#include <QSqlQuery>
#include <QVariant>

#include <optional>
#include <type_traits>
#include <unordered_map>

namespace retrylab {

/// A worker's connection to the lab file. Statements are prepared on first use and cached by address, so their SQL must be
/// static. An error has SQLite's message as its detail, and the code Locked, DuplicateKeys (a primary key violation) or Sql.
class WorkerDatabase
{
public:
    using Bindings = std::initializer_list<std::pair<QStringView, QVariant>>;
    struct Change
    {
        int rows = 0;
        qint64 insertedId = 0;
    };

    WorkerDatabase(const QSqlDatabase &db, QString file) : m_db(db), m_file(std::move(file)), m_handle(handleOf(db)) {}

    sqlite3 *handle() const { return m_handle; }
    /// Fails if the file was deleted or replaced.
    Result<> checkFile() const { return isStillThere(m_db, m_file); }
    /// After a failure, the settings stay pending.
    Result<> configure(const FileSettings &settings);
    Result<> applyPendingSettings() { return m_pending ? configure(*m_pending) : Done{}; }

    Result<Change> execute(const char16_t *sql, Bindings bindings = {});
    /// Returns read(query) for the first row, if there is one.
    template<typename Read, typename Row = std::invoke_result_t<Read, const QSqlQuery &>>
    Result<std::optional<Row>> selectOne(const char16_t *sql, Bindings bindings, const Read &read)
    {
        QSqlQuery &query = bound(sql, bindings);
        if (!query.exec())
            return takeError(query);
        std::optional<Row> row = query.next() ? std::optional(read(query)) : std::nullopt;
        query.finish(); // An unfinished SELECT would keep its read lock.
        return row;
    }
    /// For an INSERT of one row that returns two integers.
    Result<std::pair<qint64, qint64>> insertReturning(const char16_t *sql, Bindings bindings);

private:
    QSqlQuery &bound(const char16_t *sql, Bindings bindings);
    static Error takeError(QSqlQuery &query);

    QSqlDatabase m_db;
    QString m_file;
    sqlite3 *m_handle;
    std::optional<FileSettings> m_pending;
    std::unordered_map<const char16_t *, QSqlQuery> m_prepared;
};

} // namespace retrylab
