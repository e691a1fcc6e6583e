#pragma once

#include "simulation/search/faultrunner.h"

namespace retrylab {

/// The verdicts of a design at several kill points and inside its commits, under a process kill and under a power cut at each
/// synchronous level.
struct LevelGrid
{
    struct Cell
    {
        Experiment experiment;        ///< Inside the commits, the first run with the worst verdict.
        QList<Verdict> verdicts = {}; ///< Distinct, worst first. Empty until the case has run.
        bool isReached = true;        ///< The run came to its kill point.
        bool isSampled = false;
        int copies = Judgement().copies;       ///< Of the duplicate, if that is the worst verdict.
        Qualifier qualifier = Qualifier::None; ///< Of the worst verdict.
        bool operator==(const Cell &) const = default;
    };
    struct Row
    {
        std::optional<Synchronous> level; ///< Nothing for the process kill.
        int syncsPerCommit = 0;
        QList<Cell> cells = {};
        bool operator==(const Row &) const = default;
    };

    QList<Case> columns; ///< The kill points, and then one for all cuts inside the commits.
    QList<Row> rows;

    bool isComplete() const;
    qsizetype killPointCount() const { return columns.size() - 1; }
    QString columnLabel(qsizetype column) const;
};

/// Fills a LevelGrid with real runs. It needs an event loop in the thread of its pool.
class LevelGridSearch
{
public:
    /// Called with the empty grid, and after each cell. After an error it is not called again. It must not destroy the search.
    using Progress = std::function<void(const Result<LevelGrid> &)>;

    /// The folder must exist. The pool must outlive the search.
    LevelGridSearch(const QString &folder, WorkerPool &pool) : m_runner(folder, pool) {}

    /// Call it once. The columns give the design, the journal mode and the kill points. There must be at least one.
    void start(const QList<Case> &columns, const Progress &progress);

private:
    void runRow(qsizetype row);

    LevelGrid m_grid;
    Progress m_progress;
    FaultRunner m_runner;
    LevelGrid::Cell m_insideCommits; ///< Of the current row, until its last run has ended.
};

/// Every kill point of the design, with the sweepSettings() of `base`.
QList<Case> levelGridColumns(const Experiment &base);
/// Runs the whole search in a local event loop.
Result<LevelGrid> runLevelGrid(const QList<Case> &columns, const QString &folder, WorkerPool &pool);

} // namespace retrylab
