#pragma once

#include "model/design/design.h"

// What can go wrong in a design, read from its steps. Every answer errs on the side of risk.
namespace retrylab {

/// What can follow if an attempt ends early.
struct InterruptionRisk
{
    bool mayRepeat = false; ///< It leaves an effect that a retry would make again.
    bool mayLose = false;   ///< It leaves a record or a reply for work that is not done.
    bool isPartial = false; ///< It leaves some of its writes without the others.

    InterruptionRisk &operator|=(const InterruptionRisk &other)
    {
        mayRepeat |= other.mayRepeat;
        mayLose |= other.mayLose;
        isPartial |= other.isPartial;
        return *this;
    }
};

/// The risk of ending before the step at `position`. With `repliesLast`, the design's reply counts as its last step.
InterruptionRisk riskOfEndingAt(const Design &design, int position, bool repliesLast);
/// The same for a pass of its relay.
InterruptionRisk riskOfRelayEndingAt(const Design &design, int position);
/// Whether an attempt that follows a complete one repeats no effect.
bool deduplicates(const Design &design);
/// The same for attempts that overlap.
bool survivesRace(const Design &design, bool leaseMayExpire);
/// Whether a request is incomplete even without a fault.
bool isAlwaysIncomplete(const Design &design);

} // namespace retrylab
