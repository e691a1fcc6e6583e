#pragma once

#include "model/design/design.h"

namespace retrylab {

/// Whether the design stores a record with the ID of a job that other requests cannot see yet. That ID is promised: no other
/// job may take it, even if the worker dies and the job is never inserted.
bool promisesJobId(const Design &design);

} // namespace retrylab
