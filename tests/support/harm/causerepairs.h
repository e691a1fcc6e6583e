#pragma once

#include "model/events/cause.h"
#include "support/harm/runplan.h"

namespace retrylab {

/// Removes one cause of harm from an experiment with a built-in design, and keeps its fault: a kill point stays behind the same
/// step. Returns false if there is no repair for that cause.
bool repairCause(Experiment &experiment, const Cause &cause);
/// Takes what a cause names out of any plan, and leaves its other faults: the crash, the error, the deletion, the overlap of
/// attempts, or the flaw in the design. `events` are those of the run that had the cause. Returns false if it cannot be removed.
bool removeCause(RunPlan &plan, const Cause &cause, const QList<Event> &events);
/// Takes out the settings for faults that did not occur in `events`. A run without a cause could set them off.
void removeIdleFaults(RunPlan &plan, const QList<Event> &events);
/// Plays the plan without the causes and the faults that never acted. A power cut has its worst outcome, but loses rows only if
/// the original one did.
Moment endWithout(RunPlan plan, const QList<Cause> &causes, const Timeline &original, PlanPlayer &player);
/// What remains of a harm to one request, or to any. Another harm in place of a half-done request is no improvement.
QString remainingHarm(const Moment &end, Verdict harm, const Request *request);
QString idsOf(const QList<Cause> &causes);

} // namespace retrylab
