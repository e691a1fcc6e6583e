#pragma once

#include "model/history/commitanalysis.h"
#include "simulation/engine/runexecutor.h"

#include <stop_token>

namespace retrylab {

/// Records a commit, lets SQLite recover the disk states of each power cut, and retries the request on them with real workers.
/// It needs an event loop in the thread of its pool.
class CommitAnalyser
{
public:
    using Finished = std::function<void(const Result<CommitAnalysis> &)>;

    /// Examines the disk states before it returns. `finished` is called later, unless `stop` has been requested by then.
    /// The folder must exist, and the pool must outlive the analyser.
    CommitAnalyser(const FileSettings &settings, const QString &folder, WorkerPool &pool, const std::stop_token &stop,
                   Finished finished);

private:
    void addCuts(const Trace &trace, const std::stop_token &stop);
    void examine(AnalysedCut &cut, Cut moment, const Trace &trace, const TileReader &reader, const std::stop_token &stop);
    void retry(const Counts &rows, const DiskState &state);
    void findLabPlaces(const Moment &probe);
    void finish(const Result<CommitAnalysis> &result);

    CommitAnalysis m_analysis;
    QList<int> m_operationsBefore;                 ///< For each cut.
    QList<std::pair<Counts, DiskState>> m_toRetry; ///< One state for each set of recovered rows.
    std::optional<Error> m_writeError;
    Finished m_finished;
    RunExecutor m_executor;
};

/// Runs an analysis in a local event loop, with workers of its own.
Result<CommitAnalysis> analyseCommit(const FileSettings &settings);

} // namespace retrylab
