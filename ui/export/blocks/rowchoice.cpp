#include "export/blocks/rowchoice.h"

#include "views/tables/rowsmodel.h"

#include <algorithm>
#include <numeric>
#include <tuple>

namespace retrylab {

namespace {

bool isOfCurrentRequest(const Origin &origin, const Moment &moment)
{
    const auto &kill = moment.kill();
    for (qsizetype i = 0; i < moment.workers().size(); ++i) {
        const WorkerStatus &worker = moment.workers()[i];
        const bool isBusy = worker.phase == WorkerStatus::Phase::AtStep || worker.phase == WorkerStatus::Phase::Blocked;
        const bool isCurrent = isBusy || (kill && kill->worker == i);
        if (isCurrent && origin.hasKey() && worker.request.scope == origin.scope && worker.request.rid == origin.rid)
            return true;
    }
    return false;
}

} // namespace

QList<int> chooseRows(const RowsModel &table, const Moment &moment, int count, int request)
{
    QList<int> selected;
    for (int i = 0; request >= 0 && i < table.rowCount(); ++i) {
        if (moment.assessment().indexOf(table.rowAt(i).origin) == request)
            selected << i;
    }
    if (!selected.isEmpty())
        return selected.mid(0, count);

    using Priority = std::tuple<bool, bool, bool, QString, int>; // Lowest first.
    QList<Priority> priorities;
    for (int i = 0; i < table.rowCount(); ++i) {
        const ShownTable::Row &row = table.rowAt(i);
        const bool isBad = table.index(i, 0).data(RowsModel::BadRole).toBool();
        const bool matters = isBad ||
                             moment.assessment().copiesOf(Counted::Jobs, row.origin) > 1; // Also the record of a duplicated job.
        const bool isCurrent = row.ghostOf >= 0 || isOfCurrentRequest(row.origin, moment);
        // The same order of requests in every table, so that jobs appear with their records.
        priorities.append({!isBad, !matters, !isCurrent, matters ? row.origin.scope + u' ' + row.origin.rid : QString(), -i});
    }
    QList<int> rows(priorities.size());
    std::iota(rows.begin(), rows.end(), 0);
    std::ranges::stable_sort(rows, {}, [&priorities](int row) -> const Priority & { return priorities[row]; });
    rows.resize(std::min<qsizetype>(count, rows.size()));
    std::ranges::sort(rows);
    return rows;
}

} // namespace retrylab
