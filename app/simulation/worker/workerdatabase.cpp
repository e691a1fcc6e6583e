#include "simulation/worker/workerdatabase.h"

#include <QSqlError>

#include <sqlite3.h>

namespace retrylab {

Result<> WorkerDatabase::configure(const FileSettings &settings)
{
    Result<> applied = applySettings(m_db, m_file, settings);
    m_pending = applied ? std::nullopt : std::optional(settings);
    return applied;
}

Result<WorkerDatabase::Change> WorkerDatabase::execute(const char16_t *sql, Bindings bindings)
{
    QSqlQuery &query = bound(sql, bindings);
    if (!query.exec())
        return takeError(query);
    return Change{sqlite3_changes(m_handle), sqlite3_last_insert_rowid(m_handle)};
}

Result<std::pair<qint64, qint64>> WorkerDatabase::insertReturning(const char16_t *sql, Bindings bindings)
{
    QSqlQuery &query = bound(sql, bindings);
    if (!query.exec() || !query.next())
        return takeError(query);
    const std::pair row(query.value(0).toLongLong(), query.value(1).toLongLong());
    query.next(); // In autocommit mode, the commit happens after the last row, and can fail.
    if (query.lastError().isValid())
        return takeError(query);
    query.finish();
    return row;
}

QSqlQuery &WorkerDatabase::bound(const char16_t *sql, Bindings bindings)
{
    const auto [entry, isNew] = m_prepared.try_emplace(sql, m_db);
    QSqlQuery &query = entry->second;
    if (isNew) {
        query.setForwardOnly(true);
        query.prepare(QString::fromUtf16(sql)); // exec() reports any error.
    }
    for (const auto &[name, value] : bindings) // Qt ignores a name that the statement does not have.
        query.bindValue(QString::fromRawData(name.data(), name.size()), value);
    return query;
}

Error WorkerDatabase::takeError(QSqlQuery &query)
{
    const QSqlError error = query.lastError();
    query.finish();
    const QString message = error.databaseText().isEmpty() ? error.text() : error.databaseText();
    if (sqliteCode(error) == SQLITE_BUSY || sqliteCode(error) == SQLITE_LOCKED)
        return {ErrorCode::Locked, {}, message};
    const bool isKeyTaken = error.nativeErrorCode().toInt() == SQLITE_CONSTRAINT_PRIMARYKEY;
    return {isKeyTaken ? ErrorCode::DuplicateKeys : ErrorCode::Sql, {}, message};
}

} // namespace retrylab
