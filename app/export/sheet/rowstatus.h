#pragma once

#include <QList>
#include <QString>

#include <algorithm>
#include <optional>

namespace retrylab {

class Moment;
struct Origin;

/// A mark above 1 is a number of duplicates.
inline constexpr int kAbsentMark = 0, kCommittedMark = 1, kUncommittedMark = -1, kNewMark = -2;

/// What is shown about a row besides its cells.
struct RowStatus
{
    qint64 id = 0;
    int worker = -1;
    int tryNo = 0;
    int mark = kAbsentMark;
    int request = -1;
};

/// A few rows of each table, which can be found without reading the others.
struct RowSelection
{
    QList<qint64> ids;  ///< Of committed rows, in ascending order.
    QList<int> workers; ///< Those whose uncommitted rows are selected, in ascending order.
};

/// Selects rows of the tables. By default, it accepts all.
struct RowFilter
{
    int request = -1; ///< Only the rows of the request with this index.
    std::optional<RowSelection> only = {};

    /// The accepted entries of one of the moment's tables, which are ordered by ID.
    template<typename Entry>
    QList<Entry> entriesOf(const Moment &moment, const QList<Entry> &table) const
    {
        const auto idOf = [](const Entry &entry) {
            if constexpr (requires { entry.row.rowid; })
                return entry.row.rowid;
            else
                return entry.row.id;
        };
        QList<Entry> entries = only ? QList<Entry>() : table;
        for (const qint64 id : only ? only->ids : QList<qint64>()) {
            for (auto entry = std::ranges::lower_bound(table, id, {}, idOf); entry != table.end() && idOf(*entry) == id; ++entry)
                entries.append(*entry);
        }
        entries.removeIf([&](const Entry &entry) { return !accepts(moment, entry.origin); });
        return entries;
    }
    /// The workers that have accepted uncommitted rows.
    QList<int> workersOf(const Moment &moment) const;

private:
    bool accepts(const Moment &moment, const Origin &origin) const;
};

/// In the order of the rows in tableSheets(): the committed rows, then each worker's uncommitted ones.
QList<RowStatus> rowStatuses(const Moment &moment, const QString &table, const RowFilter &filter = {});

} // namespace retrylab
