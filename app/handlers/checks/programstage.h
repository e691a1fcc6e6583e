#pragma once

#include "handlers/checks/programreport.h"

namespace retrylab {

/// The five ideas of the assignment, in the order in which a student adds them. Each groups several checks.
enum class ProgramStage { Replay, Conflict, Crash, Race, PowerCut };

QList<ProgramStage> programStages();
QString programStageId(ProgramStage stage);    ///< Not translated: "replay", "conflict", "crash", "race" or "power_cut".
QString programStageTitle(ProgramStage stage); ///< Translated.
ProgramStage stageOf(ProgramCheck check);
QList<ProgramCheck> checksOf(ProgramStage stage);
ProgramCheck mainCheckOf(ProgramStage stage);

/// A stage fails if one of its checks fails. It passes if its main check passes, and each other check either passes or was left
/// out because of a failure in another stage or because the program's clock cannot be moved. One bug thus costs one stage.
CheckResult::Status stageStatus(const ProgramReport &report, ProgramStage stage);
int stagesPassed(const ProgramReport &report);

} // namespace retrylab
