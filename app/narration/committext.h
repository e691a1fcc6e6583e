#pragma once

// The texts about the steps of a commit and the outcomes of a power cut between them, in the current language.
#include "model/history/commitanalysis.h"
#include "narration/headline.h"

namespace retrylab {

/// "copy 4 old pages to the journal"
QString commitStepText(const CommitStep &step);
QString commitStepPurpose(const CommitStep &step);
/// For an fsync that the level omits: "from FULL". Otherwise empty.
QString omittedSyncNote(const CommitStep &step);
/// The title of the steps after the reply.
QString checkpointTitle();
/// The label of the cut in a list of steps.
QString powerCutMarkText();
/// "write 4,096 bytes to the journal"
QString commitOperationText(const FileOp &op);
/// "after the reply"
QString commitCutLabel(const CommitAnalysis &commit, int cut);
/// The worst outcome of the cut, with its conditions. It has a tick only if no cut of this commit does harm.
Headline commitHeadline(const CommitAnalysis &commit, int cut);
/// The heading of the outcomes.
QString commitOutcomesTitle(const AnalysedCut &cut);
/// How the example of this outcome comes about, and which fsync the level omits.
QString commitOutcomeText(const CommitAnalysis &commit, int cut, int outcome);
/// The headline, the steps, the pages and the outcomes, for someone who cannot see the picture.
QString commitDescription(const CommitAnalysis &commit, int cut);

} // namespace retrylab
