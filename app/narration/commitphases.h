#pragma once

#include "model/events/event.h"

namespace retrylab {

/// Consecutive file operations of one step that have the same purpose.
struct CommitPhase
{
    int step = 0;
    int firstOp = 0; ///< Counted within the step.
    QList<FileOp> ops;
    bool followsWalHeader = false;

    /// In the current language: "copy 4 pages to the journal".
    QString text() const;
    bool isSync() const { return ops.constFirst().isSync(); }
    bool operator==(const CommitPhase &) const = default;
};

/// Groups the file operations of each step, as in Moment::stepOps(). A directory sync belongs to the call before it.
QList<CommitPhase> commitPhasesOf(const QList<QList<FileOp>> &stepOps);

} // namespace retrylab
