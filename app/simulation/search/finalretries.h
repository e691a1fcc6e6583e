#pragma once

#include "model/events/event.h"

// Running out of attempts is not a failure of the design, so a search lets such a client retry again when the faults are over.
namespace retrylab {

/// Appends FollowUp::RetryAlone to the script.
Experiment withFinalRetries(Experiment experiment);
/// The recording without that follow-up, unless a client has used it. It then replays as an ordinary run.
Recording withoutUnusedRetries(Recording run);

} // namespace retrylab
