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

/// Whether the power cut passed under the lenient rule, and failed under the strict one.
bool isAtRisk(const ProgramReport &report);

} // namespace retrylab
