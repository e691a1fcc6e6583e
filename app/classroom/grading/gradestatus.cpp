#include "classroom/grading/gradestatus.h"

#include "classroom/grading/costlyfailure.h"
#include "handlers/checks/programstage.h"
#include "handlers/report/failureadvice.h"

#include <algorithm>

namespace retrylab {

bool needsReview(const Grade &grade)
{
    const ProgramReport &report = grade.report;
    const bool hasLostPoints = stagesPassed(report) < report.assignment->stageList.size();
    const bool mayHaveBetterFile = !grade.unreadable.isEmpty() || std::ranges::any_of(grade.ignoredFiles, isNotebook) ||
                                   grade.hasUntestableProgram;
    if (hasLostPoints && (mayHaveBetterFile || report.refusal))
        return true;
    return grade.obstacle != Grade::Obstacle::None || report.error || report.trouble || grade.hasOtherSolution ||
           grade.isFromEarlierAttempt || (grade.ambiguous && !grade.ambiguous->isLatest) || likelySlipIn(report) ||
           unexplainedOmissionIn(report) || grade.supplied == SuppliedProgram::Example || costlyFailureIn(grade) ||
           std::ranges::any_of(report.skipped, &SkippedStatement::mayMatter);
}

std::optional<ProgramFailure> likelySlipIn(const ProgramReport &report)
{
    for (const ProgramFailure &failure : report.failures()) {
        const bool isBasic = failure.check <= ProgramCheck::Replay || failure.check == ProgramCheck::OtherPayload ||
                             failure.check == report.checks.constFirst().check;
        if ((isBasic && (!misspeltReply(failure).isEmpty() || failure.codingError())) || lineOfEarlyReply(failure) > 0)
            return failure;
    }
    return std::nullopt;
}

const CheckResult *unexplainedOmissionIn(const ProgramReport &report)
{
    const auto found = std::ranges::find_if(report.checks, [&report](const CheckResult &result) {
        return result.status == CheckResult::Status::NotRun && result.reason != CheckResult::Reason::Prerequisite &&
               result.reason != CheckResult::Reason::NoClock &&
               stageStatus(report, report.assignment->stageOf(result.check)) == CheckResult::Status::NotRun;
    });
    return found == report.checks.end() ? nullptr : &*found;
}

bool isNotebook(const QString &path)
{
    return path.endsWith(u".ipynb", Qt::CaseInsensitive);
}

bool isAtRisk(const ProgramReport &report)
{
    const CheckResult &result = report.resultOf(ProgramCheck::PowerCut);
    return result.status == CheckResult::Status::Passed && result.mayUndo;
}

} // namespace retrylab
