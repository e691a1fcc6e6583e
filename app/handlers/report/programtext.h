#pragma once

#include "handlers/checks/programreport.h"

namespace retrylab {

QString checkStatusId(CheckResult::Status status);   ///< Not translated: "passed", "failed" or "not-run".
QString checkStatusText(CheckResult::Status status); ///< Translated, with a symbol.
QString checkStatusText(const CheckResult &result);  ///< The same, but a pass with warnings is a result of its own.
/// The title of the check, adjusted to what was tested.
QString checkResultTitle(const CheckResult &result);
/// A check's failures, its coverage, or the reason why it was not run. One entry per line.
QStringList checkDetails(const CheckResult &result, bool citesLesson = true);
/// What a pass does not show. Empty unless the assignment has a service, and was tested completely.
QString serviceCaveat(const ProgramReport &report);
/// Nothing if the test has no power cuts.
std::optional<bool> usesStrictDurability(const ProgramReport &report);
QString durabilityRuleId(bool isStrict);   ///< Not translated: "strict" or "lenient".
QString durabilityRuleText(bool isStrict); ///< Names the rule and states it.
/// Names the lines of the program that were never executed. Empty if there are none.
QString skippedStatementsText(const ProgramReport &report);
/// The totals, followed by the check to fix first or by remarks on a pass. One statement per line, without the warnings.
/// The coverage is the durability rule and the number of simulated power cuts.
QStringList programSummary(const ProgramReport &report, bool showsCoverage = true);
/// Why testing could not start or continue.
QString programErrorText(const ProgramError &error);

/// The last error message in standard error, with its file and line if it has them.
QString errorMessageIn(const QByteArray &text);

} // namespace retrylab
