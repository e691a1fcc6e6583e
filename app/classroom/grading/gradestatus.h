#pragma once

#include "classroom/grading/grader.h"
#include "handlers/checks/programstage.h"

namespace retrylab {

/// Whether a teacher should look at the submission before publishing its score.
bool needsReview(const Grade &grade);
/// The first failure that looks like a slip in the code, such as a misspelt reply, and not like a mistake in the design.
std::optional<ProgramFailure> likelySlipIn(const ProgramReport &report);
/// The first check that leaves its stage undecided although no failure explains that. Null if there is none.
const CheckResult *unexplainedOmissionIn(const ProgramReport &report);
bool isNotebook(const QString &path);

/// Whether the stage passed only because the last commit need not survive a power cut.
bool passesWithRisk(const ProgramReport &report, ProgramStage stage);
QString stageResultText(const ProgramReport &report, ProgramStage stage);

QString gradeStatusId(Grade::Status status);   ///< Not translated: "graded", "review" or "error".
QString gradeStatusText(Grade::Status status); ///< Translated.

} // namespace retrylab
