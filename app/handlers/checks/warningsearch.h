#pragma once

#include "course/progress/programwarning.h"
#include "handlers/checks/programcheck.h"
#include "handlers/checks/programhistory.h"

#include <vector>

namespace retrylab {

/// The defects that the histories of a passed check show. It runs nothing.
QList<ProgramWarning> findWarnings(ProgramCheck check, const std::vector<HistoryResult> &histories);

} // namespace retrylab
