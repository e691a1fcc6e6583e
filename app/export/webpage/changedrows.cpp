#include "export/webpage/changedrows.h"

#include "model/history/moment.h"

#include <utility>

namespace retrylab {

bool ChangedRows::note(const Event &event, const Moment &now)
{
    // These can change any row, or the request that it belongs to.
    m_selectsAll |= event.kind == EventKind::RunStarted || event.kind == EventKind::FileChanged || event.powerCut || event.cut;
    for (const int request : now.assessment().changedRequests()) {
        m_ids += m_idsByRequest.value(request);
        m_selectsAll |= now.assessment().requests()[request].evidence.sharesKey;
    }
    if (event.changes)
        noteChanges(event.changes->rows);
    if (event.outside)
        noteServices(*event.outside);
    if (event.powerCut)
        m_uncommitted.clear();
    // Most events change no row. A retry with a new request ID can turn rows into duplicates.
    return noteUncommitted(event.worker, now) || event.changes || event.outside || event.wish || event.powerCut;
}

void ChangedRows::noteChanges(const TableChanges &rows)
{
    const auto noteTable = [this](const auto &added, const QList<qint64> &gone) {
        for (const auto &row : added)
            m_ids << keyOf(row);
        for (const qint64 id : gone)
            m_ids << id;
    };
    noteTable(rows.jobsAdded, rows.jobsRemoved + rows.jobsDropped);
    noteTable(rows.recordsAdded, rows.recordsRemoved + rows.recordsDropped);
    noteTable(rows.outboxAdded, rows.outboxRemoved + rows.outboxDropped);
}

void ChangedRows::noteServices(const SeenOutside &seen)
{
    m_selectsAll |= seen.rows.all;
    for (const qint64 id : seen.rows.forgotten ? std::exchange(m_cacheIds, {}) : QList<qint64>())
        m_ids << id;
    for (const qint64 id : seen.rows.refunded)
        m_ids << id;
    for (const MailRow &row : seen.rows.added.mails)
        m_ids << row.id;
    for (const ChargeRow &row : seen.rows.added.charges)
        m_ids << row.id;
    for (const NumberRow &row : seen.rows.added.numbers) {
        m_ids << row.id;
        m_cacheIds << row.id;
    }
}

/// Returns whether the worker's uncommitted rows have changed.
bool ChangedRows::noteUncommitted(int worker, const Moment &now)
{
    if (worker < 0 || worker >= now.workers().size())
        return false;
    const WorkerStatus &status = now.workers()[worker];
    const Uncommitted rows{status.ghostJobs, status.ghostRecords, status.ghostMessages};
    if (rows == m_uncommitted.value(worker))
        return false;
    if (rows == Uncommitted())
        m_uncommitted.remove(worker);
    else
        m_uncommitted[worker] = rows;
    TableChanges added;
    added.jobsAdded = rows.jobs;
    added.recordsAdded = rows.records;
    added.outboxAdded = rows.messages;
    noteChanges(added);
    return true;
}

std::optional<RowSelection> ChangedRows::take()
{
    RowSelection selection{std::exchange(m_ids, {}).values(), m_uncommitted.keys()};
    std::ranges::sort(selection.ids);
    return std::exchange(m_selectsAll, false) ? std::nullopt : std::optional(selection);
}

void ChangedRows::noteRows(const QList<RowStatus> &rows)
{
    for (const RowStatus &row : rows) {
        // The changes of this run's requests do not cover the rows of other runs and programs.
        const bool isForeign = row.worker < 0 || row.request < 0;
        if (isForeign || row.mark == kNewMark || row.mark == kUncommittedMark)
            m_ids << row.id;
        else
            m_idsByRequest[row.request] << row.id;
    }
}

} // namespace retrylab
