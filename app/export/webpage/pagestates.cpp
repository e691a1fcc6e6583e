#include "export/webpage/pagestates.h"

#include "export/sheet/labsheets.h"
#include "export/sheet/rowstatus.h"
#include "export/webpage/changedrows.h"
#include "export/webpage/jsonpool.h"
#include "export/webpage/pagetrace.h"
#include "model/history/moment.h"

#include <QHash>
#include <QJsonArray>

#include <array>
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

    /// The sheet and the statuses have the rows that `only` selects. The other rows stay as they are.
    void record(qsizetype eventCount, const Sheet &sheet, const QList<RowStatus> &statuses,
                const std::optional<RowSelection> &only)
    {
        QList<qsizetype> earlier;
        for (const qint64 id : only ? only->ids : m_presentById.keys())
            earlier += m_presentById.take(id);
        for (qsizetype i = 0; i < statuses.size(); ++i) {
            const qsizetype index = findOrAdd(statuses[i], sheet.rows[i]);
            Row &row = m_rows[index];
            row.presentAt = eventCount;
            row.request = statuses[i].request;
            row.setMark(eventCount, statuses[i].mark);
            m_presentById[statuses[i].id].append(index);
        }
        for (const qsizetype index : std::as_const(earlier)) {
            if (m_rows[index].presentAt != eventCount)
                m_rows[index].setMark(eventCount, kAbsentMark);
        }
    }

    QJsonObject toJson() const
    {
        QJsonArray rows;
        for (const Row &row : m_rows)
            rows.append(row.identity + row.history + row.request);
        return {{QStringLiteral("name"), m_name},
                {QStringLiteral("columns"), QJsonArray::fromStringList(m_columns)},
                {QStringLiteral("rows"), rows}};
    }

private:
    struct Row
    {
        QJsonArray identity; ///< [id, worker, attempt, cells]
        int request = -1;
        int mark = kAbsentMark;
        QJsonArray history = {};
        qsizetype presentAt = -1; ///< The last event count at which the table had the row.

        void setMark(qsizetype eventCount, int newMark)
        {
            if (std::exchange(mark, newMark) != newMark)
                history.append(QJsonArray{eventCount, newMark});
        }
    };

    qsizetype findOrAdd(const RowStatus &status, const QVariantList &cells)
    {
        const QJsonArray identity{status.id, status.worker, status.tryNo,
                                  QJsonArray::fromVariantList(cells.first(m_columns.size()))};
        if (const auto known = m_indexByIdentity.constFind(identity); known != m_indexByIdentity.cend())
            return *known;
        m_rows.append({identity});
        return *m_indexByIdentity.insert(identity, m_rows.size() - 1);
    }

    QString m_name;
    QStringList m_columns;
    QList<Row> m_rows;
    QHash<QJsonArray, qsizetype> m_indexByIdentity;
    QHash<qint64, QList<qsizetype>> m_presentById;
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
        reader.advanceTo(count);
        requests.append(reader.index().requestOf(int(count) - 1));
        if (changed.note(event, now)) {
            const RowFilter filter{.only = changed.take()};
            const QList<Sheet> sheets = tableSheets(now, filter);
            for (qsizetype i = 0; i < sheets.size(); ++i) {
                const QList<RowStatus> statuses = rowStatuses(now, sheets[i].name, filter);
                changed.noteRows(statuses);
                histories[i].record(count, sheets[i], statuses, filter.only);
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
