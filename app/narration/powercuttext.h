#pragma once

// The texts about the outcomes of a simulated power cut, in the current language.
#include "model/events/event.h"

namespace retrylab {

class Moment;

/// Whether this cause needs a commit that a power cut has undone.
bool isLossInCut(CauseKind cause);
/// A short clause for a list: "the writes had not reached the disk".
QString cutEffectClause(CutEffect effect);
QString cutEffectSentence(CutEffect effect);
/// The same for a run that has restarted after its power cut.
QString cutEffectSentence(const Moment &moment);
/// Whether the cut came before the run's first commit, so that it did not test durability. The run must have restarted.
bool hadCommittedNothingAtCut(const Moment &moment);
/// The verdict and its cause: "lost: the writes had not reached the disk".
QString cutOutcomeLabel(const CutOutcome &outcome, bool isQueue);
/// The row counts after the restart and at the end.
QString cutOutcomeDetail(const CutOutcome &outcome);
/// "This power cut has 2 possible outcomes".
QString cutOutcomesTitle(const PowerCutReport &report, bool isRunExtended);
/// How many disk states were examined, and whether that was all of them.
QString cutCoverageText(const PowerCutReport &report);
/// What the cut did, for the second line of the final headline. The run must have restarted after a power cut.
QString cutSummary(const Moment &end);
/// Every outcome that was found ends well.
bool survivesEveryOutcome(const Moment &end);

} // namespace retrylab
