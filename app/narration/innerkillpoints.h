#pragma once

#include "model/experiment/experiment.h"
#include "storage/durability/recordedcommit.h"

namespace retrylab {

/// A kill point inside a commit, at one of the steps that the Durability page names.
struct InnerKillPoint
{
    FaultPlace place;
    Step step = Step::Commit; ///< Of the design.
    CommitStep part = {};

    /// "COMMIT: before “delete the journal”", in the current language.
    QString label() const;
};

/// `stepOps` are the file operations of each of the design's steps, as a run without a crash has recorded them.
QList<InnerKillPoint> innerKillPoints(const Experiment &experiment, const QList<QList<FileOp>> &stepOps);

} // namespace retrylab
