#pragma once

#include "model/events/event.h"

namespace retrylab {

/// The same recording without what differs from run to run, so that the same inputs give the same picture: each process
/// has the number of its lane instead of its id, and real time is gone.
Recording masked(Recording recording);

} // namespace retrylab
