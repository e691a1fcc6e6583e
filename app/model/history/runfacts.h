#pragma once

// Facts about a run that limit what its verdict may claim. Shared by the headline and the explanation.
#include "model/events/event.h"

namespace retrylab {

class Moment;

/// A process died, a message was dropped or duplicated, a service call failed, or the power was cut.
bool hadFault(const Moment &moment);
bool hasDelayedMessage(const Moment &moment);

/// The experiment that repeats a run. One that began with empty tables, as on a scratch file, empties them first.
Experiment experimentToRepeat(const Recording &run);

} // namespace retrylab
