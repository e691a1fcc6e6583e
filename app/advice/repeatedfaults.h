#pragma once

#include "model/history/timeline.h"

namespace retrylab {

/// Settings that inject the faults of a run by themselves, on empty tables.
struct RepeatedFaults
{
    Experiment experiment;
    bool fitsAnyDesign = false; ///< It names no file operation, and no worker's step in a schedule.
};

/// The most exact first. Empty if the user has done something that no setting can express.
QList<RepeatedFaults> waysToRepeat(const Timeline &run);

} // namespace retrylab
