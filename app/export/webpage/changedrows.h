#pragma once

#include "export/sheet/rowstatus.h"
#include "model/events/event.h"

#include <QHash>
#include <QMap>
#include <QSet>

namespace retrylab {

/// Finds the rows that may have changed since they were last read. Reading every row after every commit would take quadratic
/// time. It does not tell the tables apart, so it also selects the rows that have the same ID in another table.
class ChangedRows
{
public:
    /// Call it after each event. Returns whether the rows must be read again.
    bool note(const Event &event, const Moment &now);
    /// What to read; nothing stands for all rows. Pass the rows that were read to noteRows().
    std::optional<RowSelection> take();
    void noteRows(const QList<RowStatus> &rows);

private:
    struct Uncommitted
    {
        QList<JobRow> jobs;
        QList<RecordRow> records;
        QList<OutboxRow> messages;

        bool operator==(const Uncommitted &) const = default;
    };

    void noteChanges(const TableChanges &rows);
    void noteServices(const SeenOutside &seen);
    bool noteUncommitted(int worker, const Moment &now);

    QSet<qint64> m_ids;
    bool m_selectsAll = true;
    QHash<int, QSet<qint64>> m_idsByRequest;
    QMap<int, Uncommitted> m_uncommitted; ///< By worker, if it has any.
    QList<qint64> m_cacheIds;
};

} // namespace retrylab
