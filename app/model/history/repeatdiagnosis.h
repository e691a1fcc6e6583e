#pragma once

#include "model/history/requesttrace.h"

// The rules that say why a request was not recognised. Only the assessment calls them.
namespace retrylab {

/// Whether the check looks where the design stores its keys, and every worker can see that place.
bool canFindEarlierAttempt(const RequestTrace::Attempt &attempt, Step check);

/// Why `effect` repeats one that the request already has: one cause and its alternatives. `effect` is not in the trace yet.
QList<Cause> diagnoseDuplicate(const RequestTrace &trace, const RequestTrace::Effect &effect);
/// One cause for each extra effect, each followed by its alternatives.
QList<Cause> duplicateCauses(const RequestTrace &trace, const Evidence &evidence);
/// Why a request got its job under a request ID that `first` had used. That trace is empty if it is not a request of this run.
QList<Cause> diagnoseReuse(const RequestTrace &trace, const RequestTrace &first, const QString &rid);

} // namespace retrylab
