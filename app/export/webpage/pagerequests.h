#pragma once

#include "model/events/event.h"

namespace retrylab {

/// In place of a request's number, for an event such as a power cut.
inline constexpr int kEveryRequest = -2;

/// For each event, the number in the assessment of the request that it concerns; -1 if it concerns none.
QList<int> requestOfEachEvent(const Recording &run);

} // namespace retrylab
