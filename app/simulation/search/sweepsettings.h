#pragma once

#include "model/experiment/experiment.h"

namespace retrylab {

/// The key of the results at each kill point: the settings without their kill point, and without whatever belongs to a single
/// run, such as a script, a schedule or rows left in the tables. Equal keys have equal results.
Experiment sweepSettings(Experiment settings);

} // namespace retrylab
