#include "handlers/checks/programstage.h"

#include "support/i18n/contexts.h"

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

struct StageRow
{
    const char *id;
    const char *title;
    int number = 0;
};

/// In the order of ProgramStage.
constexpr std::array<StageRow, 9> kStageRows{{
    {"replay", QT_TRANSLATE_NOOP("Program", "Replay"), 1},
    {"conflict", QT_TRANSLATE_NOOP("Program", "Conflict"), 2},
    {"crash", QT_TRANSLATE_NOOP("Program", "Crash"), 3},
    {"race", QT_TRANSLATE_NOOP("Program", "Race"), 4},
    {"power_cut", QT_TRANSLATE_NOOP("Program", "Power cut"), 5},
    {"repair", QT_TRANSLATE_NOOP("Program", "Repair"), 4},
    {"outbox", QT_TRANSLATE_NOOP("Program", "Outbox")},
    {"payment", QT_TRANSLATE_NOOP("Program", "Payment")},
    {"client", QT_TRANSLATE_NOOP("Program", "Client")},
}};

/// Whether a check's result leaves its stage undecided.
bool leavesStageOpen(const CheckResult &result)
{
    const bool lacksConflicts = result.check == ProgramCheck::RaceOtherPayload &&
                                result.reason == CheckResult::Reason::Prerequisite &&
                                result.prerequisite == ProgramCheck::OtherPayload;
    return result.status == CheckResult::Status::NotRun && result.reason != CheckResult::Reason::NoClock && !lacksConflicts;
}

} // namespace

QList<ProgramStage> programStages()
{
    using enum ProgramStage;
    return {Replay, Conflict, Crash, Repair, Race, PowerCut, Client, Outbox, Payment};
}

QString programStageId(ProgramStage stage)
{
    return QString::fromLatin1(kStageRows[std::size_t(stage)].id);
}

QString programStageTitle(ProgramStage stage)
{
    return ProgramText::tr(kStageRows[std::size_t(stage)].title);
}

int programStageNumber(ProgramStage stage)
{
    return kStageRows[std::size_t(stage)].number;
}

CheckResult::Status stageStatus(const ProgramReport &report, ProgramStage stage)
{
    using Status = CheckResult::Status;
    Status status = report.resultOf(report.assignment->stage(stage).mainCheck).status;
    for (const ProgramCheck check : report.assignment->stage(stage).checks) {
        if (report.resultOf(check).status == Status::Failed)
            return Status::Failed;
        if (leavesStageOpen(report.resultOf(check)))
            status = Status::NotRun;
    }
    return status;
}

StageWarnings warningsByStage(const ProgramReport &report)
{
    StageWarnings all;
    for (const CheckResult &result : report.checks) {
        const ProgramStage stage = report.assignment->stageOf(result.check);
        if (!result.warnings.isEmpty() && stageStatus(report, stage) == CheckResult::Status::Passed)
            all[programStageId(stage)] += result.warnings;
    }
    return all;
}

int stagesPassed(const ProgramReport &report)
{
    return int(std::ranges::count_if(report.assignment->stages(), [&report](ProgramStage stage) {
        return stageStatus(report, stage) == CheckResult::Status::Passed;
    }));
}

QString numberedRuleTitle(const Assignment &assignment, qsizetype rule)
{
    return QStringLiteral("%1. %2").arg(rule + 1).arg(ProgramText::tr(assignment.rules[rule].title));
}

QString rulePosition(const Assignment &assignment, qsizetype rule)
{
    return ProgramText::tr("Rule %1 of %2: %3")
        .arg(rule + 1)
        .arg(assignment.rules.size())
        .arg(ProgramText::tr(assignment.rules[rule].title));
}

CheckResult::Status ruleStatus(const QList<CheckResult> &results, const TaskRule &rule)
{
    using Status = CheckResult::Status;
    const auto count = [&](Status status) {
        return std::ranges::count_if(
            results, [&](const CheckResult &one) { return one.status == status && rule.checks.contains(one.check); });
    };
    return count(Status::Failed) > 0                     ? Status::Failed
           : count(Status::Passed) == rule.checks.size() ? Status::Passed
                                                         : Status::NotRun;
}

qsizetype firstOpenRule(const Assignment &assignment, const QList<CheckResult> &results)
{
    const auto isOpen = [&results](const TaskRule &rule) { return ruleStatus(results, rule) != CheckResult::Status::Passed; };
    return std::ranges::find_if(assignment.rules, isOpen) - assignment.rules.begin();
}

} // namespace retrylab
