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

/// A stage fails if one of its checks fails, and passes if all of them pass. Two omissions are excused: checks that need a clock
/// that cannot be moved, and the race of two payloads in a program that detects no conflicts.
CheckResult::Status stageStatus(const ProgramReport &report, ProgramStage stage);
int stagesPassed(const ProgramReport &report);

} // namespace retrylab
