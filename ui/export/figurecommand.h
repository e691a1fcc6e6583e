#pragma once

#include "cli/invocation.h"

namespace retrylab {

/// The handler of `retrylab figure` and its subcommands. Needs a QApplication, but no display. Runs an event loop.
int figureCommand(const Invocation &call, const Options &options);

} // namespace retrylab
