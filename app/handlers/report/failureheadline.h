#pragma once

#include "handlers/checks/programreport.h"

namespace retrylab {

/// The fault and its effect in one short sentence: "A crash before line 19 creates a duplicate job."
QString failureHeadline(const ProgramFailure &failure);
/// The cause if the history shows it, and then what happened, in the order of the trace.
QString failureExplanation(const ProgramFailure &failure);

} // namespace retrylab
