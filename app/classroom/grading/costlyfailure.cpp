#include "classroom/grading/costlyfailure.h"

#include "classroom/grading/rulecredit.h"
#include "handlers/checks/programstage.h"
#include "support/i18n/contexts.h"

#include <algorithm>

namespace retrylab {

namespace {

bool hasCheckFailed(const ProgramReport &report, ProgramCheck check)
{
    return report.resultOf(check).status == CheckResult::Status::Failed;
}

bool replaysOtherPayload(const ProgramReport &report)
{
    return std::ranges::any_of(report.resultOf(ProgramCheck::OtherPayload).failures, [](const ProgramFailure &failure) {
        const auto &reply = failure.lastRun().exchange.reply;
        return reply && reply->kind == ReplyKind::Replay;
    });
}

/// Whether the stage fails as it does until the student begins it, which says nothing about the other stages.
bool isStageNotBegun(const ProgramReport &report, ProgramStage stage)
{
    const CheckResult &cut = report.resultOf(ProgramCheck::PowerCut);
    const QList<Synchronous> levels = cut.settings ? cut.settings->levels : QList<Synchronous>();
    switch (stage) {
    case ProgramStage::Conflict: return replaysOtherPayload(report);
    case ProgramStage::Race:
        return levels == QList{Synchronous::Off} && hasCheckFailed(report, ProgramCheck::Kill) &&
               hasCheckFailed(report, ProgramCheck::Race);
    case ProgramStage::PowerCut:
        return !levels.isEmpty() && std::ranges::max(levels) < (cut.isStrict ? Synchronous::Extra : Synchronous::Full);
    default: return false;
    }
}

std::optional<CostlyFailure> costlyFailureOfStages(const ProgramReport &report)
{
    const QList<ProgramStage> stages = report.assignment->stages();
    QList<qsizetype> untested, failed;
    for (qsizetype i = 0; i < stages.size(); ++i) {
        const CheckResult::Status status = stageStatus(report, stages[i]);
        if (status == CheckResult::Status::NotRun)
            untested << i;
        else if (status == CheckResult::Status::Failed && !isStageNotBegun(report, stages[i]))
            failed << i;
    }
    if (!untested.isEmpty())
        return CostlyFailure{CostlyFailure::Kind::LeavesUntested, untested};
    return failed.size() > 1 ? std::optional(CostlyFailure{CostlyFailure::Kind::SharesCause, failed}) : std::nullopt;
}

/// They violate the same property, or the later one's histories include what already failed in the earlier one.
bool mayShareCause(const ProgramReport &report, const ProgramFailure &earlier, const ProgramFailure &later)
{
    const auto propertyOf = [](const ProgramFailure &failure) { // A wrong key can cause either.
        return failure.violation.fault == ProgramFault::MissingEffect ? ProgramFault::DuplicateEffect : failure.violation.fault;
    };
    return propertyOf(earlier) == propertyOf(later) ||
           (prerequisitesOf(later.check).contains(earlier.check) && report.resultOf(later.check).limitedBy.isEmpty());
}

QList<qsizetype> rulesThatMayShareCause(const ProgramReport &report)
{
    const QList<ProgramFailure> failures = report.failures();
    QList<qsizetype> rules;
    for (const ProgramFailure &earlier : failures) {
        for (const ProgramFailure &later : failures) {
            const qsizetype first = report.assignment->ruleOf(earlier.check), second = report.assignment->ruleOf(later.check);
            if (first < second && mayShareCause(report, earlier, later))
                rules << first << second;
        }
    }
    std::ranges::sort(rules);
    rules.erase(std::unique(rules.begin(), rules.end()), rules.end());
    return rules;
}

std::optional<CostlyFailure> costlyFailureOfRules(const ProgramReport &report, bool givesPartialCredit)
{
    const QList<CheckResult::Status> statuses = ruleStatuses(report);
    QList<qsizetype> untested;
    for (qsizetype i = 0; i < statuses.size(); ++i) {
        if (statuses[i] == CheckResult::Status::NotRun)
            untested << i;
    }
    if (!untested.isEmpty())
        return CostlyFailure{CostlyFailure::Kind::LeavesUntested, untested};
    if (const QList<qsizetype> rules = rulesThatMayShareCause(report); !rules.isEmpty())
        return CostlyFailure{CostlyFailure::Kind::SharesCause, rules};
    if (!givesPartialCredit && statuses.count(CheckResult::Status::Failed) == 1)
        return CostlyFailure{CostlyFailure::Kind::CostsEverything};
    return std::nullopt;
}

} // namespace

std::optional<CostlyFailure> costlyFailureIn(const Grade &grade)
{
    const ProgramReport &report = grade.report;
    const Assignment &assignment = *report.assignment;
    if (grade.supplied == SuppliedProgram::Starter || report.failures().isEmpty())
        return std::nullopt;
    if (!assignment.rules.isEmpty())
        return costlyFailureOfRules(report, grade.givesPartialCredit);
    if (assignment.stageList.size() > 1)
        return costlyFailureOfStages(report);
    if (!hasCheckFailed(report, assignment.stageList.constFirst().mainCheck))
        return CostlyFailure{CostlyFailure::Kind::CostsEverything};
    return std::nullopt;
}

QString costlyFailureText(const CostlyFailure &failure, const Assignment &assignment)
{
    const bool hasRules = !assignment.rules.isEmpty();
    QStringList names;
    for (const qsizetype part : failure.parts)
        names << (hasRules ? QString::number(part + 1) : programStageTitle(assignment.stageList[part].id));
    const QString list = names.join(QStringLiteral(", "));
    switch (failure.kind) {
    case CostlyFailure::Kind::LeavesUntested:
        return (hasRules ? ProgramText::tr("Rules left untested: %1.") : ProgramText::tr("Stages left untested: %1.")).arg(list);
    case CostlyFailure::Kind::SharesCause:
        return (hasRules ? ProgramText::tr("One mistake may have cost several rules: %1.")
                         : ProgramText::tr("One mistake may have cost several stages: %1."))
            .arg(list);
    case CostlyFailure::Kind::CostsEverything: break;
    }
    return hasRules ? ProgramText::tr("Only one rule failed, but without partial credit that costs the whole score.")
                    : ProgramText::tr("The race may be repaired, but this other failure costs the whole score.");
}

} // namespace retrylab
