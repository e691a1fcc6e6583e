#include "simulation/search/levelgrid.h"

#include "model/history/safety.h"
#include "simulation/search/sweepsettings.h"
#include "storage/durability/workload.h"

#include <QCoreApplication>
#include <QEventLoop>

#include <algorithm>

namespace retrylab {

namespace {

struct LevelGridText
{
    Q_DECLARE_TR_FUNCTIONS(LevelGrid)
};

/// A run that did not reach its place counts only until one does.
void mergeIntoCell(LevelGrid::Cell &cell, const Experiment &experiment, const Moment &end)
{
    const bool isReached = end.kill().has_value();
    if (!cell.verdicts.isEmpty() && !isReached)
        return;
    if (!cell.isReached)
        cell = {experiment};
    if (cell.verdicts.isEmpty() || worse(cell.verdicts.constFirst(), end.verdict()) != cell.verdicts.constFirst()) {
        cell.experiment = experiment;
        cell.copies = end.assessment().judgement().copies;
        cell.qualifier = judgementOf(end).qualifier;
    }
    cell.isReached = isReached;
    cell.isSampled = cell.isSampled || end.cut()->isSampled;
    QList<Verdict> found{end.verdict()};
    for (const CutOutcome &outcome : cutOutcomesOf(end))
        found << outcome.result.verdict.value_or(end.verdict());
    for (const Verdict verdict : std::as_const(found)) {
        if (!cell.verdicts.contains(verdict))
            cell.verdicts.append(verdict);
    }
    std::ranges::stable_sort(cell.verdicts, [](Verdict one, Verdict other) { return worse(other, one) != other; });
}

} // namespace

bool LevelGrid::isComplete() const
{
    return std::ranges::all_of(rows, [](const Row &row) {
        return std::ranges::none_of(row.cells, [](const Cell &cell) { return cell.verdicts.isEmpty(); });
    });
}

QString LevelGrid::columnLabel(qsizetype column) const
{
    return column < killPointCount() ? columns[column].label() : LevelGridText::tr("inside a commit");
}

void LevelGridSearch::start(const QList<Case> &columns, const Progress &progress)
{
    m_progress = progress;
    m_grid = {columns, {LevelGrid::Row()}};
    m_grid.columns.append({QStringLiteral("inside-commit"), columns.constFirst().experiment});
    m_grid.columns.last().experiment.fault.place = {};
    for (const Synchronous level : allSynchronous()) {
        const auto syncs = countSyncsPerCommit({columns.constFirst().experiment.file.journal, level});
        if (!syncs)
            return progress(syncs.error());
        m_grid.rows.append({level, *syncs});
    }
    for (LevelGrid::Row &row : m_grid.rows) {
        for (const Case &column : std::as_const(m_grid.columns)) {
            Experiment experiment = column.experiment;
            experiment.fault.setCutsPower(row.level.has_value());
            experiment.cutOutcome = 0;
            experiment.file.synchronous = row.level.value_or(experiment.file.synchronous);
            row.cells.append({experiment});
        }
    }
    progress(m_grid);
    runRow(0);
}

/// The last cell's own experiment has no place, so it stands for a design in which no crash inside a commit is possible.
void LevelGridSearch::runRow(qsizetype row)
{
    const QList<LevelGrid::Cell> &cells = m_grid.rows[row].cells;
    m_insideCommits = cells.constLast();
    FaultPlan plan = firstCommitsPlan(m_insideCommits.experiment);
    for (const LevelGrid::Cell &cell : cells)
        plan.cases << Case{{}, cell.experiment};
    const auto take = [this, row, column = qsizetype(0)](const Case &one, const RunResult &run) mutable {
        if (column == m_grid.killPointCount())
            return mergeIntoCell(m_insideCommits, one.experiment, run.end);
        mergeIntoCell(m_grid.rows[row].cells[column++], one.experiment, run.end);
        m_progress(m_grid);
    };
    m_runner.start(plan, take, [this, row](const FaultCoverage &coverage) {
        if (coverage.error)
            return m_progress(*coverage.error);
        m_grid.rows[row].cells.last() = m_insideCommits;
        m_progress(m_grid);
        if (row + 1 < m_grid.rows.size())
            runRow(row + 1);
    });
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
