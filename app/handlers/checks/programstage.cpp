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
    ProgramCheck firstCheck; ///< A stage ends where the next one begins.
    ProgramCheck mainCheck;
};

/// In the order of ProgramStage.
constexpr std::array<StageRow, 5> kStageRows{{
    {"replay", QT_TRANSLATE_NOOP("Program", "Replay"), ProgramCheck::NewRequest, ProgramCheck::Replay},
    {"conflict", QT_TRANSLATE_NOOP("Program", "Conflict"), ProgramCheck::OtherPayload, ProgramCheck::OtherPayload},
    {"crash", QT_TRANSLATE_NOOP("Program", "Crash"), ProgramCheck::Kill, ProgramCheck::Kill},
    {"race", QT_TRANSLATE_NOOP("Program", "Race"), ProgramCheck::Race, ProgramCheck::Race},
    {"power_cut", QT_TRANSLATE_NOOP("Program", "Power cut"), ProgramCheck::PowerCut, ProgramCheck::PowerCut},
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
    return {Replay, Conflict, Crash, Race, PowerCut};
}

QString programStageId(ProgramStage stage)
{
    return QString::fromLatin1(kStageRows[std::size_t(stage)].id);
}

QString programStageTitle(ProgramStage stage)
{
    return ProgramText::tr(kStageRows[std::size_t(stage)].title);
}

ProgramStage stageOf(ProgramCheck check)
{
    return ProgramStage(std::ranges::count_if(kStageRows, [check](const StageRow &row) { return row.firstCheck <= check; }) - 1);
}

QList<ProgramCheck> checksOf(ProgramStage stage)
{
    QList<ProgramCheck> checks = programChecks();
    checks.removeIf([stage](ProgramCheck check) { return stageOf(check) != stage; });
    return checks;
}

ProgramCheck mainCheckOf(ProgramStage stage)
{
    return kStageRows[std::size_t(stage)].mainCheck;
}

CheckResult::Status stageStatus(const ProgramReport &report, ProgramStage stage)
{
    using Status = CheckResult::Status;
    Status status = report.resultOf(mainCheckOf(stage)).status;
    for (const ProgramCheck check : checksOf(stage)) {
        if (report.resultOf(check).status == Status::Failed)
            return Status::Failed;
        if (leavesStageOpen(report.resultOf(check)))
            status = Status::NotRun;
    }
    return status;
}

int stagesPassed(const ProgramReport &report)
{
    return int(std::ranges::count_if(
        programStages(), [&report](ProgramStage stage) { return stageStatus(report, stage) == CheckResult::Status::Passed; }));
}

} // namespace retrylab
