#pragma once

// A commit as it plays: one step after another, and then the power cut. The window and web pages show the same frames.
#include "narration/commitscene.h"

namespace retrylab {

struct CommitFrame
{
    int cut = 0;   ///< The moment that it shows, as an index into CommitAnalysis::cuts.
    int step = -1; ///< The last one that has begun, as an index into CommitAnalysis::steps, or -1.
    /// Only then may the outcomes and the mark of the cut be shown.
    bool isPowerCut = false;
    CommitScene scene = {};
    /// The step and its purpose, or the worst outcome of the power cut and its conditions.
    Headline headline = {};
};

/// The commit at this moment, while the power is still on. Its texts mention neither a power cut nor an outcome.
CommitFrame healthyFrame(const CommitAnalysis &commit, int cut);
/// The start, each step up to the cut, and then the power cut. An fsync that the level omits has no frame.
QList<CommitFrame> commitFrames(const CommitAnalysis &commit, int cut, bool hasEachOperation = false);

} // namespace retrylab
