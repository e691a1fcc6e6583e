#pragma once

#include "handlers/checks/programreport.h"

namespace retrylab {

/// Those of all assignments, in the order of the course.
QList<ProgramStage> programStages();
QString programStageId(ProgramStage stage);    ///< Not translated: "replay", "power_cut", "outbox", …
QString programStageTitle(ProgramStage stage); ///< Translated.
/// From 1 to 5 in the first half of the course, and 0 in the second.
int programStageNumber(ProgramStage stage);

/// A stage fails if one of its checks fails, and passes if all of them pass. Two omissions are excused: checks that need a clock
/// that cannot be moved, and the race of two payloads in a program that detects no conflicts.
CheckResult::Status stageStatus(const ProgramReport &report, ProgramStage stage);
int stagesPassed(const ProgramReport &report);

QString ruleTitle(const TaskRule &rule); ///< Translated.
/// A rule fails if one of its checks fails, and passes if all of them pass.
CheckResult::Status ruleStatus(const QList<CheckResult> &results, const TaskRule &rule);

} // namespace retrylab
