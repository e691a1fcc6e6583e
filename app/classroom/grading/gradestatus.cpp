#include "classroom/grading/gradestatus.h"

#include "handlers/checks/programstage.h"
#include "handlers/report/failureadvice.h"

#include <algorithm>

namespace retrylab {

bool needsReview(const Grade &grade)
{
    const ProgramReport &report = grade.report;
    const bool mayHaveBetterFile = stagesPassed(report) < report.assignment->stageList.size() &&
                                   (!grade.unreadable.isEmpty() || std::ranges::any_of(grade.ignoredFiles, isNotebook) ||
                                    grade.hasUntestableProgram);
    return grade.obstacle != Grade::Obstacle::None || report.error || report.trouble || grade.hasOtherSolution ||
           grade.isFromEarlierAttempt || (grade.ambiguous && !grade.ambiguous->isLatest) || mayHaveBetterFile ||
           likelySlipIn(report) || unexplainedOmissionIn(report) || grade.supplied == SuppliedProgram::Example ||
           isMostlyUntested(grade) || std::ranges::any_of(report.skipped, &SkippedStatement::mayMatter);
}

bool isMostlyUntested(const Grade &grade)
{
    const ProgramReport &report = grade.report;
    const QList<ProgramStage> stages = report.assignment->stages();
    if (grade.supplied == SuppliedProgram::Starter || report.failures().isEmpty())
        return false;
    if (stages.size() == 1)
        return 2 * qsizetype(report.count(CheckResult::Status::NotRun)) > report.checks.size();
    const auto isUntested = [&report](ProgramStage stage) { return stageStatus(report, stage) == CheckResult::Status::NotRun; };
    return 2 * std::ranges::count_if(stages, isUntested) > stages.size();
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
