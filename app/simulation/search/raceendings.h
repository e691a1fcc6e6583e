#pragma once

#include "simulation/search/schedules.h"

namespace retrylab {

/// Runs every interleaving of two workers that handle the experiment's request, and records the shortest run for each way in
/// which they end. It waits in an event loop of its own.
Result<ScheduleReport> findRaceEndings(const Experiment &experiment);

} // namespace retrylab
