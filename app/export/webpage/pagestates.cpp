#include "export/webpage/pagestates.h"

#include "export/sheet/labsheets.h"
#include "export/sheet/rowstatus.h"
#include "export/webpage/jsonpool.h"
#include "export/webpage/pagetrace.h"
#include "model/history/moment.h"

#include <QHash>
#include <QJsonArray>

#include <algorithm>
#include <array>
#include <set>
#include <tuple>
#include <unordered_map>
#include <utility>

namespace retrylab {

namespace {

/// Every row that one table ever had, with the history of its mark.
class TableHistory
{
public:
    explicit TableHistory(const Sheet &sheet) : m_name(sheet.name)
    {
        for (const Sheet::Column &column : sheet.columns) {
            if (column.key == u"committed" || column.key == u"worker") // The SQL columns come before these.
                break;
            m_columns << column.key;
        }
    }

    /// The sheet and the statuses have the rows that appeared at `since` or later. The older rows stay as they are.
    void record(qsizetype eventCount, const Sheet &sheet, const QList<RowStatus> &statuses, int since)
    {
        for (qsizetype i = 0; i < statuses.size(); ++i) {
            Row &row = findOrAdd(statuses[i], sheet.rows[i]);
            row.presentAt = eventCount;
            row.status.request = statuses[i].request;
            row.status.seenAt = statuses[i].seenAt;
            row.setMark(eventCount, statuses[i].mark);
            m_presentRows.emplace(row.status.seenAt, &row - m_rows.data());
        }
        for (auto entry = m_presentRows.lower_bound({since, 0}); entry != m_presentRows.end();) {
            Row &row = m_rows[entry->second];
            const bool isCurrent = row.status.seenAt == entry->first;
            if (isCurrent && row.presentAt != eventCount)
                row.setMark(eventCount, kAbsentMark);
            entry = isCurrent && row.presentAt == eventCount ? std::next(entry) : m_presentRows.erase(entry);
        }
    }

    QJsonObject toJson() const
    {
        QJsonArray rows;
        for (const Row &row : m_rows)
            rows.append(QJsonArray{row.status.id, row.status.worker, row.status.tryNo, QJsonArray::fromVariantList(row.cells),
                                   row.history, row.status.request});
        return {{QStringLiteral("name"), m_name},
                {QStringLiteral("columns"), QJsonArray::fromStringList(m_columns)},
                {QStringLiteral("rows"), rows}};
    }

private:
    struct Row
    {
        RowStatus status;
        QVariantList cells;
        QJsonArray history = {};
        qsizetype presentAt = -1; ///< The last event count at which the table had the row.

        void setMark(qsizetype eventCount, int mark)
        {
            if (mark != status.mark)
                history.append(QJsonArray{eventCount, mark});
            status.mark = mark;
        }
    };

    Row &findOrAdd(const RowStatus &status, const QVariantList &cells)
    {
        for (auto [at, end] = m_indexById.equal_range(status.id); at != end; ++at) {
            Row &row = m_rows[*at];
            if (row.status.worker == status.worker && row.status.tryNo == status.tryNo &&
                std::equal(row.cells.cbegin(), row.cells.cend(), cells.cbegin()))
                return row;
        }
        m_indexById.insert(status.id, m_rows.size());
        m_rows.append({{status.id, status.worker, status.tryNo, kAbsentMark}, cells.first(m_columns.size())});
        return m_rows.last();
    }

    QString m_name;
    QStringList m_columns;
    QList<Row> m_rows;
    QMultiHash<qint64, qsizetype> m_indexById;
    std::set<std::pair<int, qsizetype>> m_presentRows; ///< When each appeared, and its index.
};

/// Finds the earliest event whose rows may have changed. In traffic that is usually a recent one, because a row changes only
/// with its request. Without this, exporting would read every row after every commit.
class ChangedRows
{
public:
    /// Call it after each event.
    void note(const Event &event, const Moment &now)
    {
        for (const int request : now.assessment().changedRequests())
            m_since = std::min(m_since, m_firstChanges.try_emplace(request, now.eventCount()).first->second);
        const bool isOfOneRequest = event.wish || (event.worker >= 0 && event.kind != EventKind::RecordsPurged);
        const bool changesRows = event.changes || event.outside;
        if (!now.experiment().isTraffic() || event.powerCut || event.cut || (changesRows && !isOfOneRequest))
            m_since = 0;
    }

    /// The rows of other runs and programs are not covered by the changes of this run's requests.
    void noteRows(const QList<RowStatus> &rows)
    {
        m_hasForeignRows |= std::ranges::any_of(rows, [](const RowStatus &row) { return row.worker < 0 || row.request < 0; });
    }

    /// Returns the event count, and starts again. The rows that are new now will lose that mark.
    int take(const Moment &now)
    {
        const int since = std::exchange(m_since, now.lastChange());
        return m_hasForeignRows ? 0 : since;
    }

private:
    std::unordered_map<int, int> m_firstChanges; ///< By request. None of its rows is older.
    int m_since = 0;
    bool m_hasForeignRows = false;
};

QJsonObject workerStateJson(const WorkerStatus &worker)
{
    constexpr std::array<QStringView, 4> kPhases{u"idle", u"at-step", u"blocked", u"dead"};
    QJsonArray done;
    for (const bool isDone : worker.done)
        done.append(int(isDone));
    return {{QStringLiteral("phase"), kPhases[std::size_t(worker.phase)].toString()},
            {QStringLiteral("step"), worker.step},
            {QStringLiteral("failed"), worker.failed},
            {QStringLiteral("done"), done},
            {QStringLiteral("inTransaction"), worker.inTransaction},
            {QStringLiteral("isRetry"), worker.tryNo > 1},
            {QStringLiteral("relay"), worker.relay}};
}

auto uncommittedRows(const Moment &moment, int number)
{
    const WorkerStatus worker = moment.workers().value(number);
    return std::tuple(worker.ghostJobs, worker.ghostRecords, worker.ghostMessages);
}

QJsonObject runStates(const Recording &run, JsonPool<QJsonObject> &workerStates)
{
    RunReader reader(run);
    const Moment &now = reader.now();
    QList<TableHistory> histories;
    for (const Sheet &sheet : tableSheets(now))
        histories.emplaceBack(sheet);
    QJsonArray workerAfter, requests;
    ChangedRows changed;
    for (qsizetype count = 1; count <= run.events.size(); ++count) {
        const Event &event = run.events[count - 1];
        const auto uncommittedBefore = uncommittedRows(now, event.worker);
        reader.advanceTo(count);
        requests.append(reader.index().requestOf(int(count) - 1));
        changed.note(event, now);
        // Most events change no row. A retry with a new request ID can turn rows into duplicates.
        if (event.changes || event.outside || event.wish || event.powerCut ||
            uncommittedRows(now, event.worker) != uncommittedBefore) {
            const RowFilter filter{.since = changed.take(now)};
            const QList<Sheet> sheets = tableSheets(now, filter);
            for (qsizetype i = 0; i < sheets.size(); ++i) {
                const QList<RowStatus> statuses = rowStatuses(now, sheets[i].name, filter);
                changed.noteRows(statuses);
                histories[i].record(count, sheets[i], statuses, filter.since);
            }
        }
        const bool hasWorker = event.worker >= 0 && event.worker < now.workers().size();
        workerAfter.append(hasWorker ? workerStates(workerStateJson(now.workers()[event.worker])) : -1);
    }
    QJsonArray tables;
    for (const TableHistory &history : std::as_const(histories))
        tables.append(history.toJson());
    return {{QStringLiteral("workerAfter"), workerAfter},
            {QStringLiteral("requestOf"), requests},
            {QStringLiteral("tables"), tables}};
}

} // namespace

QJsonObject pageStates(const QList<SavedRun> &runs)
{
    JsonPool<QJsonObject> workerStates;
    QJsonArray states;
    for (const SavedRun &run : runs)
        states.append(runStates(run.recording, workerStates));
    for (const SavedRun &run : runs) {
        if (run.comparedRun)
            states.append(runStates(*run.comparedRun, workerStates));
    }
    return {{QStringLiteral("workerStates"), workerStates.all()}, {QStringLiteral("runs"), states}};
}

} // namespace retrylab
