#pragma once

// Facts about a run that limit what its verdict may claim. Shared by the headline and the explanation.
#include "history/moment.h"

namespace retrylab {

/// A process died, a message was dropped or duplicated, a service call failed, or the power was cut.
bool hadFault(const Moment &moment);
/// Some client has sent its current request more than once.
bool hadRetry(const Moment &moment);
/// The last reply to every client was NEW or REPLAY.
bool allClientsHaveResult(const Moment &moment);
bool hasDelayedMessage(const Moment &moment);

/// An earlier run left a job or email that looks like a client's request but cannot be traced to any. Unless the verdict is
/// already "duplicate" or "corrupt", it may then be wrong.
bool isVerdictUncertain(const Moment &moment);
/// The experiment that repeats a run. One that began with empty tables, as on a scratch file, empties them first.
Experiment experimentToRepeat(const Recording &run);

/// What reconciliation changed for the requests of this run.
struct Corrections
{
    int refunds = 0;
    int addedCharges = 0;

    bool any() const { return refunds + addedCharges > 0; }
};
Corrections correctionsOf(const Moment &moment);
/// The verdict is "once" only because reconciliation corrected the charges.
bool neededRepair(const Moment &moment);

/// With the rows that exist now, one more attempt at this request would add no row, email or charge.
bool retryAddsNothing(const Moment &moment, const Request &request);
/// The same for the current request of every client.
bool retryAddsNothing(const Moment &moment);

} // namespace retrylab
