#pragma once

#include "handlers/checks/programhistory.h"

namespace retrylab {

/// Splits a run that called its entry point several times (ProgramStep::repeats) into one result for each call.
/// `files` and `effects` are the state and the number of effects before the run.
QList<StepResult> splitRepeatedCalls(const StepResult &whole, FolderState files, qsizetype effects);

} // namespace retrylab
