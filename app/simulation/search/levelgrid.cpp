#include "simulation/search/levelgrid.h"

#include "model/history/safety.h"
#include "simulation/search/sweepsettings.h"
#include "storage/durability/workload.h"

#include <QEventLoop>

#include <algorithm>

namespace retrylab {

namespace {

void fillCell(LevelGrid::Cell &cell, const Moment &end)
{
    cell.isReached = end.kill().has_value();
    cell.isSampled = end.cut()->isSampled;
    cell.verdicts = {end.verdict()};
    cell.copies = end.assessment().judgement().copies;
    cell.qualifier = judgementOf(end).qualifier;
    for (const CutOutcome &outcome : cutOutcomesOf(end)) {
        if (const auto verdict = outcome.result.verdict; verdict && !cell.verdicts.contains(*verdict))
            cell.verdicts.append(*verdict);
    }
}

} // namespace

bool LevelGrid::isComplete() const
{
    return std::ranges::all_of(rows, [](const Row &row) {
        return std::ranges::none_of(row.cells, [](const Cell &cell) { return cell.verdicts.isEmpty(); });
    });
}

std::optional<Synchronous> LevelGrid::cheapestFix(qsizetype column, Synchronous current) const
{
    const auto own = std::ranges::find(rows, std::optional(current), &Row::level);
    if (own == rows.end() || !isComplete())
        return std::nullopt;
    const Verdict worst = own->cells[column].verdicts.constFirst();
    const Cell &best = rows.constLast().cells[column];
    if (!isBad(worst) || !best.isReached || best.verdicts.contains(worst))
        return std::nullopt;
    const auto fix = std::find_if(own + 1, rows.end(), [&](const Row &row) {
        const Cell &cell = row.cells[column];
        return cell.isReached && std::ranges::all_of(cell.verdicts, [&best](Verdict verdict) {
                   return !isBad(verdict) || best.verdicts.contains(verdict);
               });
    });
    return fix == rows.end() ? std::nullopt : fix->level;
}

void LevelGridSearch::start(const QList<Case> &columns, const Progress &progress)
{
    m_executor.cancel();
    m_grid = {columns, {LevelGrid::Row()}};
    for (const Synchronous level : allSynchronous()) {
        const auto syncs = countSyncsPerCommit({columns.constFirst().experiment.file.journal, level});
        if (!syncs)
            return progress(syncs.error());
        m_grid.rows.append({level, *syncs});
    }
    for (LevelGrid::Row &row : m_grid.rows) {
        for (const Case &column : columns) {
            Experiment experiment = column.experiment;
            experiment.fault.setCutsPower(row.level.has_value());
            experiment.cutOutcome = 0;
            experiment.file.synchronous = row.level.value_or(experiment.file.synchronous);
            row.cells.append({experiment});
        }
    }
    progress(m_grid);
    for (qsizetype row = 0; row < m_grid.rows.size(); ++row) {
        for (qsizetype column = 0; column < columns.size(); ++column) {
            const auto finished = [this, progress, row, column](const RunResult &result) {
                if (!result.end.hasEnded()) {
                    m_executor.cancel();
                    return progress(result.error.value_or(Error{ErrorCode::Protocol, {}, {}}));
                }
                fillCell(m_grid.rows[row].cells[column], result.end);
                progress(m_grid);
            };
            m_executor.submit({m_grid.rows[row].cells[column].experiment, finished});
        }
    }
}

QList<Case> levelGridColumns(const Experiment &base)
{
    return killPointCases(sweepSettings(base));
}

Result<LevelGrid> runLevelGrid(const QList<Case> &columns, const QString &folder, WorkerPool &pool)
{
    Result<LevelGrid> result = LevelGrid();
    QEventLoop loop;
    LevelGridSearch search(folder, pool);
    search.start(columns, [&](const Result<LevelGrid> &grid) {
        result = grid;
        if (!grid || grid->isComplete())
            QMetaObject::invokeMethod(&loop, &QEventLoop::quit, Qt::QueuedConnection);
    });
    loop.exec();
    return result;
}

} // namespace retrylab
