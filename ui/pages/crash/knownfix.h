#pragma once

#include "model/history/timeline.h"

namespace retrylab {

/// What "Try the fix" runs.
struct KnownFix
{
    Experiment experiment;
    bool isRace = false; ///< A schedule does not carry over to another design, so its interleavings must be searched.
};

/// The built-in design that corrects this one, or null.
const Design *correctedDesign(const Design &design);
/// The corrected design under the fault that harmed this run. Nothing if the cause is not in the design, or if the fault cannot
/// be repeated.
std::optional<KnownFix> fixFor(const Timeline &run);

} // namespace retrylab
