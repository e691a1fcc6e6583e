#include "storage/durability/recovery.h"

#include "storage/durability/memoryvfs.h"
#include "support/platform/nativepath.h"

#include <sqlite3.h>

#include <QFile>
#include <QScopeGuard>

#include <cstring>

namespace retrylab {

namespace {

constexpr std::size_t kMaxRememberedDatabaseBytes = 64 << 10;

/// Steps to the first row. False if SQLite failed.
bool firstRow(sqlite3 *db, const char *sql, auto take)
{
    sqlite3_stmt *statement = nullptr;
    bool ok = sqlite3_prepare_v2(db, sql, -1, &statement, nullptr) == SQLITE_OK
        && sqlite3_step(statement) == SQLITE_ROW;
    if (ok)
        take(statement);
    return sqlite3_finalize(statement) == SQLITE_OK && ok;
}

bool passesIntegrityCheck(sqlite3 *db)
{
    bool isOk = false;
    return firstRow(db, "PRAGMA integrity_check(1)", [&](sqlite3_stmt *row) {
        const auto *word = reinterpret_cast<const char *>(sqlite3_column_text(row, 0));
        isOk = word && std::strcmp(word, "ok") == 0;
    }) && isOk;
}

std::optional<Tables> readLabTables(sqlite3 *db)
{
    sqlite3_stmt *row = nullptr;
    const auto text = [&row](int column) {
        const auto *bytes = column < sqlite3_column_count(row) ? sqlite3_column_text(row, column) : nullptr;
        return bytes ? QString::fromUtf8(reinterpret_cast<const char *>(bytes), sqlite3_column_bytes(row, column)) : QString();
    };
    const auto number = [&row](int column) -> qint64 { return sqlite3_column_int64(row, column); };
    const auto nullable = [&](int column) {
        return sqlite3_column_type(row, column) == SQLITE_NULL ? std::nullopt : std::optional(number(column));
    };
    const auto forEachRow = [&](const char *sql, auto take) {
        if (sqlite3_prepare_v2(db, sql, -1, &row, nullptr) != SQLITE_OK)
            return false;
        while (sqlite3_step(row) == SQLITE_ROW)
            take();
        return sqlite3_finalize(row) == SQLITE_OK;
    };
    Tables tables;
    const bool isRead =
        forEachRow("SELECT * FROM jobs ORDER BY id", [&] { tables.jobs.append({number(0), text(1), text(2), text(3)}); }) &&
        forEachRow("SELECT rowid, scope, rid, payload, result, stored_at FROM requests ORDER BY rowid",
                   [&] { tables.records.append({number(0), text(1), text(2), text(3), nullable(4), number(5)}); }) &&
        forEachRow("SELECT id, recipient, text, sent_at FROM outbox ORDER BY id",
                   [&] { tables.outbox.append({number(0), text(1), text(2), nullable(3)}); });
    tables.counts = {tables.jobs.size(), tables.records.size()};
    tables.messages = tables.outbox.size();
    return isRead ? std::optional(tables) : std::nullopt;
}

std::optional<Tables> readIntactTables(sqlite3 *db)
{
    return passesIntegrityCheck(db) ? readLabTables(db) : std::nullopt;
}

/// Asks an open database, by its name in the connection.
Recovered examine(sqlite3 *db)
{
    Recovered found;
    // The records' own rows, so that both tables and the index are read; the join finds mixed-up rows.
    const bool read = firstRow(db,
                               "SELECT COUNT(*), IFNULL(MAX(id), 0), (SELECT COUNT(*) FROM requests), "
                               "(SELECT COUNT(*) FROM requests AS r JOIN jobs AS j ON j.id = r.result), "
                               "(SELECT COUNT(*) FROM requests AS r JOIN jobs AS j ON j.id = r.result "
                               "WHERE j.payload <> r.payload) FROM jobs",
                               [&](sqlite3_stmt *row) {
                                   found.counts = {sqlite3_column_int64(row, 0), sqlite3_column_int64(row, 2)};
                                   found.whole = sqlite3_column_int64(row, 1) == found.counts.jobs
                                       && sqlite3_column_int64(row, 3) == found.counts.records;
                                   found.altered = sqlite3_column_int64(row, 4) != 0;
                               });
    found.intact = read && passesIntegrityCheck(db);
    if (!found.intact)
        return {};
    return found;
}

} // namespace

Recovery::Recovery() : m_disk(std::make_unique<MemoryVfs>())
{
    connect();
}

Recovery::~Recovery()
{
    disconnect();
}

/// Opening a connection costs ten times what recovering a state does, since each sets up every extension; so one
/// connection stays, and each state is attached to it: with a pager, a cache and a schema of its own.
void Recovery::connect()
{
    sqlite3_open_v2(":memory:", &m_db, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_URI, nullptr);
    // Looking must not also move the WAL into the database.
    sqlite3_db_config(m_db, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
    const QByteArray attach = QByteArray("ATTACH 'file:") + m_disk->path() + "?vfs=" + m_disk->name() + "' AS lab";
    sqlite3_prepare_v3(m_db, attach.constData(), -1, SQLITE_PREPARE_PERSISTENT, &m_attach, nullptr);
    sqlite3_prepare_v3(m_db, "DETACH lab", -1, SQLITE_PREPARE_PERSISTENT, &m_detach, nullptr);
}

void Recovery::disconnect()
{
    sqlite3_finalize(m_attach);
    sqlite3_finalize(m_detach);
    sqlite3_close(m_db);
}

MemoryVfs &Recovery::disk() { return *m_disk; }

/// An attached database that cannot be read at all is detached again by SQLite.
bool Recovery::attach()
{
    m_disk->forgetSharedMemory();
    sqlite3_step(m_attach);
    return sqlite3_reset(m_attach) == SQLITE_OK;
}

void Recovery::detach()
{
    sqlite3_step(m_detach);
    if (sqlite3_reset(m_detach) != SQLITE_OK) {
        disconnect();
        connect();
    }
}

/// Most states of a commit are rolled back to the same bytes, which need to be read only once. Returns nothing for a database
/// that cannot be attached.
template<typename Found>
Found Recovery::readRecovered(Memo<Found> &memo, Found (*read)(sqlite3 *))
{
    if (!attach())
        return {};
    const auto detaches = qScopeGuard([this] { detach(); });
    const std::vector<char> &bytes = m_disk->file(FileRole::Database).bytes;
    if (m_disk->file(FileRole::Wal).exists || bytes.size() > kMaxRememberedDatabaseBytes)
        return read(m_db);
    const QByteArray database(bytes.data(), qsizetype(bytes.size()));
    if (!memo.contains(database))
        memo.insert(database, new Found(read(m_db)));
    return *memo.object(database);
}

Recovered Recovery::recover()
{
    return readRecovered(m_summaries, &examine);
}

std::optional<Tables> Recovery::recoverRows()
{
    return readRecovered(m_rows, &readIntactTables);
}

Recovered Recovery::recover(const DiskState &state)
{
    m_disk->load(state);
    return recover();
}

Recovered Recovery::recoverFiles(const QString &path)
{
    sqlite3 *db = nullptr;
    Recovered found;
    if (sqlite3_open_v2(nativePath(path).toUtf8().constData(), &db, SQLITE_OPEN_READWRITE, nullptr) == SQLITE_OK)
        found = examine(db);
    sqlite3_close(db);
    return found;
}

} // namespace retrylab
