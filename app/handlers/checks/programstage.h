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
/// Those of the stages that passed.
StageWarnings warningsByStage(const ProgramReport &report);

/// For example "2. Survive a timeout". Translated.
QString numberedRuleTitle(const Assignment &assignment, qsizetype rule);
/// For example "Rule 2 of 5: Survive a timeout". Translated.
QString rulePosition(const Assignment &assignment, qsizetype rule);
/// A rule fails if one of its checks fails, and passes if all of them pass.
CheckResult::Status ruleStatus(const QList<CheckResult> &results, const TaskRule &rule);
/// The index of the first rule that has not passed. The number of rules if all have.
qsizetype firstOpenRule(const Assignment &assignment, const QList<CheckResult> &results);

} // namespace retrylab
