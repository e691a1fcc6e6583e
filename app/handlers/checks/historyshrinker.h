#pragma once

#include "handlers/checks/programhistory.h"

#include <functional>

namespace retrylab {

/// Shrinks a failing history until no step can be removed (1-minimal, as in delta debugging). It first tries the last step alone
/// and with each other step, which is usually enough. Unless `keepsFaults` is set, it also replaces faults by plain requests.
ProgramHistory shrinkHistory(ProgramHistory history, bool keepsFaults, const std::function<bool(const ProgramHistory &)> &fails);

} // namespace retrylab
