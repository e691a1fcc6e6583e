#pragma once

#include "model/events/cause.h"
#include "model/experiment/experiment.h"

namespace retrylab {

/// Removes one cause of harm from an experiment with a built-in design, and keeps its fault: a kill point stays behind the same
/// step. Returns false if there is no repair for that cause.
bool repairCause(Experiment &experiment, const Cause &cause);

} // namespace retrylab
