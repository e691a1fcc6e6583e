#pragma once

#include <QList>
#include <QString>

#include <limits>

namespace retrylab {

class Moment;
struct Origin;

/// A mark above 1 is a number of duplicates.
inline constexpr int kAbsentMark = 0, kCommittedMark = 1, kUncommittedMark = -1, kNewMark = -2;
/// An uncommitted row counts as newer than any other.
inline constexpr int kUncommittedTime = std::numeric_limits<int>::max();

/// What is shown about a row besides its cells.
struct RowStatus
{
    qint64 id = 0;
    int worker = -1;
    int tryNo = 0;
    int mark = kAbsentMark;
    int request = -1;
    int seenAt = kUncommittedTime; ///< The event count when it appeared.
};

/// Selects rows of the tables. By default, it accepts all.
struct RowFilter
{
    int request = -1; ///< Only the rows of the request with this index.
    int since = 0;    ///< Only the rows that have appeared at this event count or later, and uncommitted ones.

    bool accepts(const Moment &moment, const Origin &origin, int seenAt) const;
};

/// In the order of the rows in tableSheets(): the committed rows, then each worker's uncommitted ones.
QList<RowStatus> rowStatuses(const Moment &moment, const QString &table, const RowFilter &filter = {});

} // namespace retrylab
