#include "simulation/search/levelgrid.h"

#include "model/history/safety.h"
#include "simulation/search/sweepsettings.h"
#include "storage/durability/workload.h"
#include "support/base/sorting.h"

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
    stableSort(cell.verdicts, [](Verdict one, Verdict other) { return worse(other, one) != other; });
}

/// The places inside the steps of the workers' first attempts.
QList<FaultPlace> placesInsideCommits(const Recording &probe)
{
    QList<FaultPlace> places;
    for (const Event &event : probe.events) {
        if (event.kind != EventKind::StepDone || event.relay || event.tryNo > 1)
            continue;
        for (const int op : decisiveOperations(event.facts->ops)) {
            if (const FaultPlace place = FaultPlace::insideStep(event.step, op); !places.contains(place))
                places << place;
        }
    }
    return places;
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
    m_executor.cancel();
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
    for (qsizetype row = 0; row < m_grid.rows.size(); ++row) {
        for (qsizetype column = 0; column < m_grid.killPointCount(); ++column)
            runCrash(m_grid.rows[row].cells[column].experiment, row, column, std::make_shared<PendingCell>());
        runInsideCommits(row);
    }
}

/// The cell is filled in when its last run has been used.
void LevelGridSearch::submit(const Experiment &experiment, qsizetype row, qsizetype column, const Pending &pending,
                             const std::function<void(const RunResult &)> &use)
{
    ++pending->runs;
    const auto finished = [this, row, column, pending, use](const RunResult &result) {
        const Progress progress = m_progress; // It may destroy the search.
        if (!result.end.hasEnded()) {
            m_executor.cancel();
            return progress(result.error.value_or(Error{ErrorCode::Protocol, {}, {}}));
        }
        use(result);
        if (--pending->runs > 0)
            return;
        m_grid.rows[row].cells[column] = pending->result;
        progress(m_grid);
    };
    m_executor.submit({experiment, finished});
}

void LevelGridSearch::runCrash(const Experiment &experiment, qsizetype row, qsizetype column, const Pending &pending)
{
    submit(experiment, row, column, pending,
           [experiment, pending](const RunResult &result) { mergeIntoCell(pending->result, experiment, result.end); });
}

/// Runs without a crash show where the commits sync. SQLite runs a WAL's checkpoint inside a commit too.
void LevelGridSearch::runInsideCommits(qsizetype row)
{
    const qsizetype column = m_grid.killPointCount();
    QList<Experiment> probes{m_grid.rows[row].cells[column].experiment};
    if (const FileSettings file = probes.constFirst().file; file.journal == Journal::Wal && !file.checkpointsEachCommit)
        probes.emplaceBack(Experiment(probes.constFirst())).file.checkpointsEachCommit = true;
    const auto pending = std::make_shared<PendingCell>();
    for (const Experiment &probe : std::as_const(probes)) {
        submit(probe, row, column, pending, [this, probe, row, column, pending](const RunResult &result) {
            mergeIntoCell(pending->result, probe, result.end);
            Experiment crash = probe;
            for (const FaultPlace &place : placesInsideCommits(result.recording)) {
                crash.fault.place = place;
                runCrash(crash, row, column, pending);
            }
        });
    }
}

QList<int> decisiveOperations(const QList<FileOp> &ops)
{
    QList<int> indices;
    for (int op = int(ops.size()) - 1; op >= 0; --op) {
        if (ops[op].kind == FileOpKind::Sync || (indices.isEmpty() && ops[op].isOwnCall()))
            indices.prepend(op);
    }
    return indices;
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
