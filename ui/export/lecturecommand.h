#pragma once

#include "cli/invocation.h"

namespace retrylab {

/// The handler of `retrylab lecture`. Needs a QApplication, but no display. Runs an event loop.
int lectureCommand(const Invocation &call, const Options &options);

} // namespace retrylab
