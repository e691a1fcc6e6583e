#pragma once

#include "model/events/outcome.h"

// Which of the diagnosed causes may be stated to the user. Causes are stated only if removing them removes the harm, so they are
// left out wherever another fault that acted in the run could do the same harm. A setting that never acted is not a fault.
// tst_causes checks this by running again without the causes.
namespace retrylab {

class Moment;

/// False for the kinds that no test can remove.
bool isTestable(CauseKind kind);
/// The causes of all harms of a request, by its number in the assessment. Empty unless removing them all removes each harm.
QList<Cause> testedCauses(const Moment &moment, int request);
/// The same for all requests together, and for one harm or all.
QList<CauseCount> testedCauseCounts(const Moment &moment, std::optional<Verdict> harm = {});
/// The same rule for another outcome of the run's power cut.
bool areCausesTested(const Moment &end, const CutOutcome &outcome);

} // namespace retrylab
