#include "storage/labfile/labfile.h"

#include "support/files/atomicwrite.h"
#include "support/files/sqliteheader.h"
#include "support/upgrades/databaseupgrade.h"

#include <QSqlError>
#include <QUuid>

#include <sqlite3.h>

#include <algorithm>

namespace retrylab {

namespace {

QString requestsTable(const QString &name, bool recordKey)
{
    return QStringLiteral("CREATE TABLE %1(scope TEXT NOT NULL, rid TEXT NOT NULL, payload TEXT NOT NULL, "
                          "result INTEGER, stored_at INTEGER NOT NULL%2)")
        .arg(name, recordKey ? QStringLiteral(", PRIMARY KEY(scope, rid)") : QString());
}

QString jobsTable(const QString &name, bool jobKey)
{
    return QStringLiteral("CREATE TABLE %1(id INTEGER PRIMARY KEY, payload TEXT NOT NULL%2)")
        .arg(name, jobKey ? QStringLiteral(", scope TEXT, rid TEXT, UNIQUE(scope, rid)") : QString());
}

QString outboxTable()
{
    return QStringLiteral("CREATE TABLE IF NOT EXISTS outbox(id INTEGER PRIMARY KEY, recipient TEXT NOT NULL, "
                          "text TEXT NOT NULL, sent_at INTEGER)");
}

std::optional<qint64> numberOrNull(const QSqlQuery &row, int column)
{
    return row.isNull(column) ? std::nullopt : std::optional(row.value(column).toLongLong());
}

/// Continues a SELECT statement. With OR instead, SQLite would go through the whole table.
QString alsoSelected(const QString &select, const QList<qint64> &keys)
{
    QStringList numbers;
    for (const qint64 key : keys)
        numbers << QString::number(key);
    return keys.isEmpty() ? QString() : QStringLiteral(" UNION %1IN (%2)").arg(select, numbers.join(u','));
}

/// The first of the columns is the key.
QString selection(const QString &table, const QString &columns, const LabFile::After &after, qint64 /*rowCount*/)
{
    const QString select = QStringLiteral("SELECT %1 FROM %2 WHERE %3 ").arg(columns, table, columns.section(u',', 0, 0));
    const QString isNewOrSent = QStringLiteral(" AND (id > %1 OR sent_at IS NOT NULL)").arg(after.key);
    return QStringLiteral("%1> %2%3%4 ORDER BY 1 LIMIT %5")
        .arg(select, QString::number(after.sentAfter.value_or(after.key)), after.sentAfter ? isNewOrSent : QString(),
             alsoSelected(select, after.also), QString::number(after.limit + after.also.size()));
}

QString selection(const QString &table, const QString &columns, const LabFile::Wanted &wanted, qint64 rowCount)
{
    if (rowCount < wanted.last) // Much quicker to prepare.
        return QStringLiteral("SELECT %1 FROM %2 ORDER BY 1 LIMIT %3").arg(columns, table).arg(wanted.last);
    const QString key = columns.section(u',', 0, 0);
    const QString select = QStringLiteral("SELECT %1 FROM %2 WHERE %3 ").arg(columns, table, key);
    // With fewer rows than are wanted there is no such key, and all are read.
    const QString sql = select + QStringLiteral(">= MIN(%1, IFNULL((SELECT %2 FROM %3 ORDER BY %2 DESC LIMIT 1 OFFSET %4), %5))")
                               .arg(wanted.from).arg(key, table).arg(wanted.last - 1).arg(std::numeric_limits<qint64>::min());
    return sql + alsoSelected(select, wanted.also) + QStringLiteral(" ORDER BY 1");
}

template<typename Row>
Row rowOf(const QSqlQuery &row);

template<>
JobRow rowOf(const QSqlQuery &row)
{
    JobRow job{row.value(0).toLongLong(), row.value(1).toString()};
    if (!row.isNull(2) && !row.isNull(3)) {
        job.scope = row.value(2).toString();
        job.rid = row.value(3).toString();
    }
    return job;
}

template<>
RecordRow rowOf(const QSqlQuery &row)
{
    return {row.value(0).toLongLong(), row.value(1).toString(), row.value(2).toString(), row.value(3).toString(),
            numberOrNull(row, 4), row.value(5).toLongLong()};
}

template<>
OutboxRow rowOf(const QSqlQuery &row)
{
    return {row.value(0).toLongLong(), row.value(1).toString(), row.value(2).toString(), numberOrNull(row, 3)};
}

} // namespace

Result<> LabFile::inspect(const QString &path)
{
    return inspectFile(path, {applicationId, formatVersion});
}

std::optional<Journal> LabFile::journalOf(const QString &path)
{
    const QByteArray header = headerOf(path);
    if (header.isNull())
        return std::nullopt;
    // Byte 19 is the read version: 2 for WAL (sqlite.org/fileformat2.html, section 1.3.3).
    return header.size() == sqliteHeaderSize && header[19] == 2 ? Journal::Wal : Journal::Delete;
}

Result<> LabFile::create(const QString &path, TableKeys keys, Care care)
{
    auto made = createFile(path, {applicationId, formatVersion}, tables(keys), care);
    if (made && care == Care::Durable)
        syncFolderOf(path);
    return made;
}

QStringList LabFile::tables(TableKeys keys)
{
    return {jobsTable(QStringLiteral("jobs"), keys.job), requestsTable(QStringLiteral("requests"), keys.record), outboxTable()};
}

Result<std::unique_ptr<LabFile>> LabFile::open(const QString &path, const FileSettings &settings, bool skipsSyncs)
{
    if (const Result<> lab = inspect(path); !lab)
        return lab.error();
    const QString name = QUuid::createUuid().toString();
    // From here on the object removes the connection, also when opening fails.
    std::unique_ptr<LabFile> file(new LabFile(path, name, settings));
    file->recorder().setSkipsSyncs(skipsSyncs);
    file->recorder().start();
    const auto db = openConnection(name, path, settings, file->m_vfs.uriQuery());
    file->recorder().stop();
    if (const auto failure = file->recorder().takeFailure(path))
        return *failure;
    if (!db)
        return db.error();
    // A view in a table's place could go on for ever, and a trigger do anything. A damaged schema is told by who reads it.
    QSqlQuery stranger(*db);
    if (stranger.exec(QStringLiteral("SELECT name FROM sqlite_master WHERE type='trigger' OR (name IN ('jobs', 'requests', 'outbox') "
                                     "AND sql NOT LIKE 'CREATE TABLE%') LIMIT 1")) && stranger.next())
        return Error{ErrorCode::NotALabFile, path, stranger.value(0).toString()};
    return file;
}

LabFile::LabFile(const QString &path, const QString &connection, const FileSettings &settings)
    : m_path(path), m_connection(connection), m_settings(settings),
      m_vfs(connection.mid(1, connection.size() - 2), RecordingVfs::Capture::Kinds) // Without the braces, for the URI.
{
}

LabFile::~LabFile()
{
    QSqlDatabase::removeDatabase(m_connection);
}

Result<> LabFile::openAnew()
{
    if (m_settings.journal != Journal::Wal)
        return Done{};
    if (sqlite3 *open = handleOf(database())) { // Else it could not be opened the last time.
        if (const auto there = isStillThere(database(), m_path); !there)
            return there;
        // The last connection to close would carry the WAL over and delete it (sqlite.org/c3ref/c_dbconfig_defensive.html).
        sqlite3_db_config(open, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
    }
    QSqlDatabase::removeDatabase(m_connection);
    if (const auto db = openConnection(m_connection, m_path, m_settings, m_vfs.uriQuery()); !db)
        return db.error();
    return Done{};
}

QSqlDatabase LabFile::database() const
{
    return QSqlDatabase::database(m_connection, false);
}

Result<QSqlQuery> LabFile::run(const QString &sql) const
{
    const QSqlDatabase db = database();
    if (!db.isOpen())
        return errorFromSql(db.lastError(), m_path);
    QSqlQuery query(db);
    if (query.exec(sql) && query.isSelect())
        query.next();
    if (query.lastError().isValid())
        return errorFromSql(query, m_path);
    return query;
}

Result<qint64> LabFile::number(const QString &sql) const
{
    const auto row = run(sql);
    if (!row)
        return row.error();
    return row->value(0).toLongLong();
}

Result<> LabFile::transact(const QStringList &statements) const
{
    if (const auto begun = run(QStringLiteral("BEGIN IMMEDIATE")); !begun)
        return begun.error();
    for (const QString &sql : statements + QStringList{QStringLiteral("COMMIT")}) {
        if (const auto done = run(sql); !done) {
            (void)run(QStringLiteral("ROLLBACK"));
            return done.error();
        }
    }
    return Done{};
}

Result<Tables> LabFile::read(const Wanted &jobs, const Wanted &records, const Wanted &messages) const
{
    return readRows(jobs, records, messages);
}

Result<Tables> LabFile::readAfter(const After &jobs, const After &records, const After &messages) const
{
    return readRows(jobs, records, messages);
}

/// One table's rows and how many there are in all. A damaged one counts as empty: the others may still be read.
template<typename Row, typename Which>
Result<> LabFile::readTable(const QString &name, const QString &columns, const Which &which, QList<Row> &rows, qint64 &count,
                            bool &damaged) const
{
    QSqlQuery query(database());
    query.setForwardOnly(true);
    if (query.exec(QStringLiteral("SELECT COUNT(*) FROM ") + name) && query.next()) {
        count = query.value(0).toLongLong();
        const bool isUnusedOutbox = count == 0 && std::is_same_v<Row, OutboxRow>;
        if (!isUnusedOutbox && query.exec(selection(name, columns, which, count))) {
            while (query.next())
                rows.append(rowOf<Row>(query));
        }
    }
    if (!query.lastError().isValid())
        return Done{};
    const Error error = errorFromSql(query, m_path);
    if (error.code != ErrorCode::Corrupt)
        return error;
    damaged = true;
    rows.clear();
    count = 0;
    return Done{};
}

template<typename Which>
Result<Tables> LabFile::readRows(const Which &jobs, const Which &records, const Which &messages) const
{
    const QString requests = QStringLiteral("requests"), outbox = QStringLiteral("outbox");
    if (auto begun = run(QStringLiteral("BEGIN")); !begun)
        return begun.error();
    const auto rows = [&]() -> Result<Tables> {
        Tables tables;
        const auto schema = number(QStringLiteral("SELECT COUNT(*) FROM sqlite_master WHERE name='outbox'"));
        tables.damage.outbox = !schema && schema.error().code == ErrorCode::Corrupt;
        if (!schema && !tables.damage.outbox)
            return schema.error();
        const bool hasOutbox = schema && *schema > 0;
        // The query above has reloaded the schema if it had changed, so this needs no statement.
        const auto hasColumn = [handle = handleOf(database())](const char *name) {
            return sqlite3_table_column_metadata(handle, "main", "jobs", name, {}, {}, {}, {}, {}) == SQLITE_OK;
        };
        const QString ofJobs = hasColumn("scope") && hasColumn("rid") ? QStringLiteral("id, payload, scope, rid") : QStringLiteral("id, payload, NULL, NULL");
        if (auto done = readTable(QStringLiteral("jobs"), ofJobs, jobs,
                                  tables.jobs, tables.counts.jobs, tables.damage.jobs); !done)
            return done.error();
        if (auto done = readTable(requests, QStringLiteral("rowid, scope, rid, payload, result, stored_at"), records,
                                  tables.records, tables.counts.records, tables.damage.records); !done)
            return done.error();
        if (!hasOutbox)
            return tables;
        if (auto done = readTable(outbox, QStringLiteral("id, recipient, text, sent_at"), messages,
                                  tables.outbox, tables.messages, tables.damage.outbox); !done)
            return done.error();
        return tables;
    }();
    (void)run(QStringLiteral("COMMIT"));
    return rows;
}

Result<Counts> LabFile::counts() const
{
    const auto row = run(QStringLiteral("SELECT (SELECT COUNT(*) FROM jobs), (SELECT COUNT(*) FROM requests)"));
    if (!row)
        return row.error();
    return Counts{row->value(0).toLongLong(), row->value(1).toLongLong()};
}

Result<qint64> LabFile::dataVersion() const
{
    if (const auto there = isStillThere(database(), m_path); !there)
        return there.error();
    return number(QStringLiteral("PRAGMA data_version"));
}

Result<LabFile::State> LabFile::state() const
{
    const auto index = run(QStringLiteral("PRAGMA index_list(requests)"));
    if (!index)
        return index.error();
    const auto version = number(QStringLiteral("PRAGMA user_version"));
    const auto jobKeys = version ? hasJobKeys() : version.error();
    if (!jobKeys)
        return jobKeys.error();
    return State{{index->isValid(), *jobKeys}, *version == formatVersion ? QStringList() : labFileUpgrade(index->isValid())};
}

/// A plain PRAGMA is several times faster than its table-valued function.
Result<bool> LabFile::hasJobKeys() const
{
    auto columns = run(QStringLiteral("PRAGMA table_info(jobs)"));
    if (!columns)
        return columns.error();
    int keyColumns = 0;
    for (; columns->isValid(); columns->next()) {
        const QString name = columns->value(1).toString();
        keyColumns += name == u"scope" || name == u"rid";
    }
    return keyColumns == 2;
}

Result<> LabFile::reset(TableKeys keys)
{
    const auto now = state();
    if (!now)
        return now.error();
    QStringList statements = now->upgrade;
    const auto empty = [&statements](const QString &name, bool isReady, const QString &anew) {
        if (isReady)
            statements << QStringLiteral("DELETE FROM ") + name;
        else
            statements << QStringLiteral("DROP TABLE ") + name << anew;
    };
    empty(QStringLiteral("jobs"), now->keys.job == keys.job, jobsTable(QStringLiteral("jobs"), keys.job));
    statements << outboxTable() << QStringLiteral("DELETE FROM outbox");
    empty(QStringLiteral("requests"), now->keys.record == keys.record, requestsTable(QStringLiteral("requests"), keys.record));
    return transact(statements);
}

Result<> LabFile::fill(const Tables &rows)
{
    const auto nullable = [](const std::optional<qint64> &number) { return number ? QVariant(*number) : QVariant(); };
    const auto text = [](const QString &value) { return value.isNull() ? QStringLiteral("") : value; }; // Qt would bind NULL.
    QSqlQuery insert(database());
    const auto store = [&insert](const QString &into, const QList<QVariantList> &all) {
        bool isDone = all.isEmpty() || insert.prepare(QStringLiteral("INSERT INTO ") + into);
        for (const QVariantList &row : all) {
            for (int column = 0; column < row.size(); ++column)
                insert.bindValue(column, row[column]);
            isDone = isDone && insert.exec();
        }
        return isDone;
    };
    const bool hasKeys = std::any_of(rows.jobs.begin(), rows.jobs.end(), [](const JobRow &job) { return job.hasKey(); });
    QList<QVariantList> jobs, records, messages;
    for (const JobRow &row : rows.jobs)
        jobs.append(hasKeys ? QVariantList{row.id, text(row.payload), row.scope, row.rid} : QVariantList{row.id, text(row.payload)});
    for (const RecordRow &row : rows.records)
        records.append({row.rowid, text(row.scope), text(row.rid), text(row.payload), nullable(row.result), row.storedAt});
    for (const OutboxRow &row : rows.outbox)
        messages.append({row.id, text(row.recipient), text(row.text), nullable(row.sentAt)});
    if (const auto begun = run(QStringLiteral("BEGIN IMMEDIATE")); !begun)
        return begun.error();
    const bool isStored =
        store(hasKeys ? QStringLiteral("jobs(id, payload, scope, rid) VALUES(?, ?, ?, ?)") : QStringLiteral("jobs(id, payload) VALUES(?, ?)"), jobs) &&
        store(QStringLiteral("requests(rowid, scope, rid, payload, result, stored_at) VALUES(?, ?, ?, ?, ?, ?)"), records) &&
        store(QStringLiteral("outbox(id, recipient, text, sent_at) VALUES(?, ?, ?, ?)"), messages);
    const auto done = isStored ? run(QStringLiteral("COMMIT")) : Result<QSqlQuery>(errorFromSql(insert, m_path));
    if (done)
        return Done{};
    insert.finish();
    (void)run(QStringLiteral("ROLLBACK"));
    return done.error();
}

Result<> LabFile::setKeys(TableKeys keys)
{
    const auto now = state();
    if (!now)
        return now.error();
    QStringList statements = now->upgrade;
    const auto rebuild = [&statements](const QString &name, const QString &draft, const QString &anew, const QString &columns) {
        statements << anew << QStringLiteral("INSERT INTO %1(%2) SELECT %2 FROM %3 ORDER BY rowid").arg(draft, columns, name)
                   << QStringLiteral("DROP TABLE ") + name << QStringLiteral("ALTER TABLE %1 RENAME TO %2").arg(draft, name);
    };
    if (keys.job && !now->keys.job)
        rebuild(QStringLiteral("jobs"), QStringLiteral("jobs_new"), jobsTable(QStringLiteral("jobs_new"), true), QStringLiteral("id, payload"));
    if (now->keys.record != keys.record)
        rebuild(QStringLiteral("requests"), QStringLiteral("requests_new"), requestsTable(QStringLiteral("requests_new"), keys.record),
                QStringLiteral("scope, rid, payload, result, stored_at"));
    if (statements.isEmpty())
        return Done{};
    auto done = transact(statements);
    if (!done && done.error().detail.contains(u"UNIQUE"))
        return Error{ErrorCode::DuplicateKeys, m_path, {}};
    return done;
}

void LabFile::setLockWait(int ms)
{
    if (std::exchange(m_settings.lockWaitMs, ms) != ms)
        (void)run(QStringLiteral("PRAGMA busy_timeout=%1").arg(ms));
}

Result<qint64> LabFile::deleteRecords(std::optional<qint64> storedUpTo)
{
    QString sql = QStringLiteral("DELETE FROM requests"); // Without WHERE, SQLite need not visit each row.
    if (storedUpTo)
        sql += QStringLiteral(" WHERE stored_at <= %1").arg(*storedUpTo);
    const auto deleted = run(sql);
    if (!deleted)
        return deleted.error();
    return qint64(deleted->numRowsAffected());
}

void LabFile::compact() const
{
    if (const auto free = number(QStringLiteral("PRAGMA freelist_count")); free && *free > 0)
        (void)run(QStringLiteral("VACUUM"));
    emptyWal();
}

Result<bool> LabFile::isIntact() const
{
    const auto row = run(QStringLiteral("PRAGMA integrity_check(1)"));
    if (!row)
        return row.error();
    return row->value(0).toString() == u"ok";
}

} // namespace retrylab
