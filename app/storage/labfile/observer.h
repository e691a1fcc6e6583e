#pragma once

#include "storage/labfile/labfile.h"

#include <QDateTime>

#include <limits>
#include <memory>
#include <optional>
#include <utility>

namespace retrylab {

/// What became different in the committed rows between two looks.
struct TableChanges
{
    QList<JobRow> jobsAdded;
    QList<qint64> jobsRemoved; ///< By id.
    QList<RecordRow> recordsAdded;
    QList<qint64> recordsRemoved; ///< By rowid.
    QList<OutboxRow> outboxAdded;
    QList<qint64> outboxRemoved; ///< By id.
    QList<qint64> jobsDropped;   ///< These are in the file all the same, but not carried any more.
    QList<qint64> recordsDropped;
    QList<qint64> outboxDropped;
    Counts counts;                ///< All rows, after the change.
    Damage damage;                ///< After the change.
    bool recounted = false;       ///< counts are others than before, as also rows that are not carried can make them.

    /// Of jobs or requests.
    bool changesCounted() const
    {
        return recounted || !(jobsAdded.isEmpty() && jobsRemoved.isEmpty() && recordsAdded.isEmpty() && recordsRemoved.isEmpty());
    }
    bool isEmpty() const { return !changesCounted() && outboxAdded.isEmpty() && outboxRemoved.isEmpty(); }
};

/// Watches the tables of a lab file through a connection of its own. A changed row is removed and added.
/// Carries the last rowLimit rows of each table from its start, and those that come later as look() is told.
class Observer
{
public:
    static constexpr int rowLimit = 2'000;
    enum class Carry {
        All,  ///< All that come, so that a run has its own; of more than rowLimit at once, which are no run's, the last.
        Last, ///< Still the last rowLimit, since another program may write for ever; and those that are held.
    };

    /// The connection becomes the observer's; it must not be inside a transaction.
    explicit Observer(std::unique_ptr<LabFile> file) : m_file(std::move(file)) {}

    LabFile &file() { return *m_file; }
    /// Looks; may wait for the disk and for locks. After a kill it is this look that rolls a hot journal back.
    Result<TableChanges> look(Carry carry = Carry::All);
    /// Whether the file still holds just what the last look saw.
    bool isUpToDate() const;
    /// Makes the first look read every row, not only the last rowLimit.
    void carryAllRows();
    /// Somebody looks at these rows: those of them that are carried stay so, however many come, until the next call.
    void hold(const QList<qint64> &jobs, const QList<qint64> &records);
    /// What the last look after a kill changed in the files: a hot journal rolled back.
    const QList<FileOp> &repairs() const { return m_repairs; }
    /// Makes the next look read the rows, whatever PRAGMA data_version says: it tells nothing of this connection's
    /// own changes.
    void mistrust() { m_mistrust = true; }
    /// The same after a worker was killed. In WAL mode that look is also a new opening: a connection that was open
    /// before would go by the old index in shared memory and see no commit that the dead process had written to the
    /// WAL but not yet to the index (sqlite.org/walformat.html#recovery).
    void mistrustAfterKill() { m_mistrust = m_afterKill = true; }

private:
    Result<TableChanges> readChanges(Carry carry);
    Result<bool> lookAtNewRows(TableChanges &changes, Carry &carry);

    /// Of one table: every row from a key on is carried, and of those before it the ones that are held.
    struct Window
    {
        qint64 from = std::numeric_limits<qint64>::max();
        QList<qint64> held; ///< Ascending.
        bool holds(qint64 key) const;
        LabFile::Wanted wanted(Carry carry) const;
        template<typename Row> void shrink(QList<Row> &rows, QList<qint64> &dropped);
        template<typename Row> void compare(const QList<Row> &before, const QList<Row> &after, Carry carry, QList<Row> &added,
                                            QList<qint64> &removed, QList<qint64> &dropped);
    };

    std::unique_ptr<LabFile> m_file;
    Tables m_seen;
    Window m_jobs, m_records, m_outbox;
    std::optional<qint64> m_version;
    std::pair<qint64, QDateTime> m_written; ///< The file's size then, and its last change.
    bool m_mistrust = false;
    bool m_afterKill = false;
    bool m_newOnly = false; ///< The last look was only for new rows.
    QList<FileOp> m_repairs;
};

} // namespace retrylab
