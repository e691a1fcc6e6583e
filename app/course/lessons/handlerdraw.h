#pragma once

#include "model/experiment/experiment.h"

namespace retrylab {

/// A handler without a name: a built-in design or a variation, which may not be runnable, with its journal mode, its synchronous
/// level and its email service. A seed gives the same one on every platform.
Experiment drawHandler(quint32 seed);

} // namespace retrylab
