#pragma once

#include "model/design/verdict.h"

// The one rule for showing a result as safe: the chosen fault happened, nothing is pending, and no harm was done.
namespace retrylab {

class Moment;

/// The result of a run as people are shown it. It is green only if the rule holds; otherwise its qualifier says what is missing.
Judgement judgementOf(const Moment &moment);
/// Applies the rule to the judgement of the run or of one of its requests.
Judgement withSafetyRule(Judgement judgement, const Moment &moment, bool hasEnded);
/// The experiment has a kill point, and no process has died there. With kills anywhere, every kill point counts, unless a power
/// cut has ended the kills.
bool hasMissedKillPoint(const Moment &moment);

} // namespace retrylab
