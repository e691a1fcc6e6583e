#pragma once

#include "model/history/moment.h"

namespace retrylab {

/// The problem with the machine that this event reveals, if any. A run that meets one is aborted, and has no verdict.
/// `now` already includes the event. See RunOptions::isUnattended.
std::optional<Error> machineProblemIn(const Event &event, const Moment &now, bool isUnattended);

} // namespace retrylab
