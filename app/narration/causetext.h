#pragma once

#include "model/events/cause.h"

namespace retrylab {

// The causes must come from model/history/testedcauses.h.

/// Noun phrases: "a race condition; a deleted record".
QString causeList(const QList<CauseCount> &counts, bool isQueue);
/// "Cause: …." or its plural, with the name of the request if one is given. Empty if there is no cause.
QString causeSentence(const QList<CauseCount> &counts, bool isQueue, const QString &request = {});

} // namespace retrylab
