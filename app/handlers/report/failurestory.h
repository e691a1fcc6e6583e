#pragma once

#include "handlers/checks/programreport.h"

namespace retrylab {

/// The FailureReport and the numbered steps as plain text. One entry per line.
QStringList storyOf(const ProgramFailure &failure);

} // namespace retrylab
