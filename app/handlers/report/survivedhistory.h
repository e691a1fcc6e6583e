#pragma once

#include "handlers/checks/programstage.h"

namespace retrylab {

/// The history that best shows why a stage passed. It has the fault of `earlier`, the failure of a previous version, if that
/// belongs to the stage. Empty unless the report was made with ProgramAttackOptions::keepsHistories.
QList<ExecutedStep> survivedHistory(const ProgramReport &report, ProgramStage stage,
                                    const std::optional<ProgramFailure> &earlier);

} // namespace retrylab
