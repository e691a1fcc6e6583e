#pragma once

// The texts about the outcomes of a simulated power cut, in the current language.
#include "model/events/event.h"

namespace retrylab {

class Moment;

QString cutEffectSentence(CutEffect effect);
/// The same for a run that has restarted after its power cut.
QString cutEffectSentence(const Moment &moment);
/// Whether the cut came before the run's first commit, so that it did not test durability. The run must have restarted.
bool hadCommittedNothingAtCut(const Moment &moment);
/// The verdict, and what the disk had: "lost (pages not written)".
QString cutOutcomeLabel(const CutOutcome &outcome);
/// The row counts after the restart and at the end.
QString cutOutcomeDetail(const CutOutcome &outcome);
/// How many disk states were examined, and whether that was all of them.
QString cutCoverageText(const PowerCutReport &report);
/// "DELETE with synchronous=FULL", and if there are several outcomes, whether the worst is meant.
QString cutConditions(const FileSettings &file, qsizetype outcomes, bool isWorst, bool isSampled);
/// "worst of 2 outcomes" or "one of 2 outcomes". Empty if there is only one.
QString shownOutcomeText(qsizetype outcomes, bool isWorst, bool isSampled);
/// "Simulated power cut, " and the conditions, as a sentence. Empty unless the run has restarted after a power cut.
QString cutConditionsSentence(const Moment &moment);
/// Every outcome that was found ends well.
bool survivesEveryOutcome(const Moment &end);
/// Marks a good result as lucky if another outcome of the run's power cut does harm, or if its level is not durable.
Judgement withLuckOfCut(Judgement judgement, const Moment &end);

} // namespace retrylab
