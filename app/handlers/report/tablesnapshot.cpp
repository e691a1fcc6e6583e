#include "handlers/report/tablesnapshot.h"

#include <memory>
#include <sqlite3.h>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

TableSnapshot::Table queryAsText(sqlite3 *database, const QString &sql)
{
    constexpr int kMaxRows = 50;
    TableSnapshot::Table table;
    sqlite3_stmt *statement = nullptr;
    if (sqlite3_prepare_v2(database, sql.toUtf8().constData(), -1, &statement, nullptr) != SQLITE_OK)
        return table;
    const int columns = sqlite3_column_count(statement);
    for (int column = 0; column < columns; ++column)
        table.columns << QString::fromUtf8(sqlite3_column_name(statement, column));
    while (sqlite3_step(statement) == SQLITE_ROW) {
        if (++table.rowCount > kMaxRows)
            continue;
        QStringList &row = table.rows.emplace_back();
        for (int column = 0; column < columns; ++column) {
            const int type = sqlite3_column_type(statement, column);
            const auto *data = reinterpret_cast<const char *>(sqlite3_column_text(statement, column));
            const QByteArray bytes(data, sqlite3_column_bytes(statement, column));
            const QString text = type == SQLITE_NULL   ? u"NULL"_s
                                 : type == SQLITE_BLOB ? u"x'%1'"_s.arg(QString::fromLatin1(bytes.toHex()))
                                                       : QString::fromUtf8(bytes);
            row << TableSnapshot::cellText(text);
        }
    }
    sqlite3_finalize(statement);
    return table;
}

} // namespace

Result<TableSnapshot> TableSnapshot::read(const FolderState &files, const QString &scratchFolder)
{
    if (const auto written = files.write(scratchFolder); !written)
        return written.error();
    const QString path = scratchFolder + u'/' + requestfile::name;
    const auto contents = requestfile::inspect(path);
    if (!contents)
        return contents.error();
    TableSnapshot snapshot{!contents->isDamaged, {}, contents->effects};
    if (!snapshot.isIntact)
        return snapshot;
    sqlite3 *handle = nullptr;
    sqlite3_open_v2(path.toUtf8().constData(), &handle, SQLITE_OPEN_READWRITE, nullptr);
    const std::unique_ptr<sqlite3, decltype(&sqlite3_close)> database(handle, &sqlite3_close);
    const Table names = queryAsText(handle, u"SELECT name FROM sqlite_master WHERE type='table' AND name NOT GLOB 'sqlite_*' "
                                            "ORDER BY name<>'jobs', rowid"_s);
    for (const QStringList &row : names.rows) {
        snapshot.tables << queryAsText(handle, u"SELECT * FROM \"%1\""_s.arg(QString(row[0]).replace(u'"', u"\"\""_s)));
        snapshot.tables.last().name = row[0];
    }
    return snapshot;
}

QString TableSnapshot::cellText(const QString &value)
{
    constexpr int kLongestValue = 200;
    return value.size() > kLongestValue ? value.first(kLongestValue / 2) + u'…' + value.last(kLongestValue / 2) : value;
}

TableSnapshot::Table TableSnapshot::table(const QString &name) const
{
    for (const Table &one : tables) {
        if (one.name == name)
            return one;
    }
    return {name, {}, {}};
}

} // namespace retrylab
