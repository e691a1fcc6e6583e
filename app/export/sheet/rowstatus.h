#pragma once

#include <QList>
#include <QString>

namespace retrylab {

class Moment;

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

/// In the order of the rows in tableSheets(): the committed rows, then each worker's uncommitted ones.
QList<RowStatus> rowStatuses(const Moment &moment, const QString &table);

} // namespace retrylab
