#pragma once

#include "model/history/timeline.h"

namespace retrylab {

/// What "Try the fix" runs: the corrected design under the fault that harmed this run. Nothing if the cause is not in the design,
/// or if the fault cannot be repeated.
std::optional<Experiment> fixFor(const Timeline &run);
/// The kill point of the same name if it is at the reply, at COMMIT or in the relay. Otherwise the one after the same write.
FaultPlace samePlaceIn(const Design &fix, const Experiment &failure);

} // namespace retrylab
