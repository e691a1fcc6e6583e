#pragma once

#include "model/history/requesthistory.h"

// The rules that say why a request was not recognised. Only the assessment calls them.
namespace retrylab {

/// Whether the check looks where the design stores its keys, and every worker can see that place.
bool canFindEarlierAttempt(const RequestHistory::Attempt &attempt, Step check);

/// Why `effect` repeats one that the request already has: one cause and its alternatives. `effect` is not in the history yet.
QList<Cause> diagnoseDuplicate(const RequestHistory &history, const RequestHistory::Effect &effect);
/// One cause for each extra effect, each followed by its alternatives.
QList<Cause> duplicateCauses(const RequestHistory &history, const Evidence &evidence);
/// Why a request got its job under a request ID that `first` had used. That history is empty if it is not a request of this run.
QList<Cause> diagnoseReuse(const RequestHistory &history, const RequestHistory &first, const QString &rid);

} // namespace retrylab
