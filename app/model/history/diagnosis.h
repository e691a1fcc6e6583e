#pragma once

#include "model/history/requesttrace.h"

// The rules that name a cause. Only Assessment calls them.
namespace retrylab {

/// Whether the check looks where the design stores its keys, and every worker can see that place.
bool canFindEarlierAttempt(const RequestTrace::Attempt &attempt, Step check);

/// Whether the attempt that made `effect` had first checked a store that outlives its process and that it also writes.
bool isGuarded(const RequestTrace &trace, const RequestTrace::Effect &effect);
/// Why `effect` repeats one that the request already has. `effect` is not in the trace yet.
Cause diagnoseDuplicate(const RequestTrace &trace, const RequestTrace::Effect &effect);
/// One cause for each extra effect of the kind that decides the verdict.
QList<Cause> duplicateCauses(const RequestTrace &trace, const Evidence &evidence);
/// Why a lost or half-done request is incomplete. Nothing if no fault has hit it and an attempt may still complete it.
std::optional<Cause> diagnoseIncomplete(const RequestTrace &trace, const Evidence &evidence);

} // namespace retrylab
