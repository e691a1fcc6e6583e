#pragma once

#include "simulation/engine/runexecutor.h"
#include "storage/labfile/scratchfolder.h"

#include <QHash>

#include <map>

namespace retrylab {

/// Rules out candidate repairs cheaply, so that few need the full RepairChecker. It never rules out one that the checker accepts.
///
/// Candidates that differ only in steps without any effect are tested once. Each is killed at one point after another until it
/// duplicates or loses an effect, starting with the points that have refuted the most candidates so far.
/// It needs an event loop in the thread of its pool.
class RepairFilter : public QObject
{
    Q_OBJECT
public:
    /// `given` has the design to be repaired. The pool must outlive the filter.
    RepairFilter(const Experiment &given, WorkerPool &pool);

    /// May be called again after finished().
    void start(const QList<QList<Step>> &candidates);

Q_SIGNALS:
    /// The candidates that were not ruled out, in their original order. Never emitted from within start().
    void finished(const QList<QList<retrylab::Step>> &remaining, const std::optional<retrylab::Error> &error);

private:
    Experiment experimentWith(const QList<Step> &steps) const;
    void testNext();
    void tryKillPoints(const QList<Step> &essential, QList<Case> untried);
    void finish(const std::optional<Error> &error);

    Experiment m_given;
    ScratchFolder m_folder;
    RunExecutor m_executor;
    QList<QList<Step>> m_candidates;
    qsizetype m_next = 0;
    std::map<QList<Step>, bool> m_isRefuted; ///< By a candidate's essential steps.
    QHash<QString, int> m_refutations;       ///< By kill point.
};

} // namespace retrylab
