#pragma once

#include "handlers/checks/programreport.h"

namespace retrylab {

/// The fault and its effect in one short sentence: "A crash before line 19 creates a duplicate job."
QString failureHeadline(const ProgramFailure &failure);
/// Why it happened if the history shows that, and otherwise what was expected.
QString failureExplanation(const ProgramFailure &failure);

} // namespace retrylab
