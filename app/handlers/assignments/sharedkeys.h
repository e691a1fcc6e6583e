#pragma once

#include "handlers/checks/historyplanner.h"

namespace retrylab {

/// Two requests that seem to get the same key at the service, because the program loses a part of the scope or the request ID.
/// Empty if none were found. It runs the program once.
ProgramHistory requestsSharingKey(HistoryPlanner &planner);

} // namespace retrylab
