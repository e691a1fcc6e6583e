#pragma once

#include "handlers/checks/programstage.h"

namespace retrylab {

/// The starter after following the last hint of a stage, and of the earlier stages of its assignment.
QString hintedCode(ProgramStage stage);
/// That code, tidied and with comments in the current language. It contains nothing from the assignment's later stages.
QString modelSolution(ProgramStage stage);
/// Whether every stage that the model solution solves has passed.
bool mayShowSolution(ProgramStage stage, const QList<ProgramStage> &passed);

} // namespace retrylab
