#include "pages/coding/codingheadline.h"

#include "handlers/assignments/assignments.h"
#include "handlers/report/failureadvice.h"
#include "handlers/report/failurereport.h"
#include "handlers/report/runtext.h"
#include "handlers/report/programtext.h"
#include "handlers/stages/stagetext.h"
#include "support/base/errorhistory.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

struct CodingHeadlineText
{
    Q_DECLARE_TR_FUNCTIONS(CodingHeadline)
};

QString withAdvice(const QString &message, const ProgramReport &report)
{
    const QString advice = report.refusal ? report.refusal->text() : adviceForError(message);
    return advice.isEmpty() ? message : message + QStringLiteral(". ") + advice;
}

/// Empty if the program was tested and nothing failed.
std::optional<CodingHeadline> problemHeadline(const HandlerTest &test)
{
    using Tone = CodingHeadline::Tone;
    if (const auto failure = test.firstFailure()) {
        const FailureReport report = FailureReport::of(*failure);
        return CodingHeadline{report.headline, report.explanation(), Tone::Bad};
    }
    if (test.report.error)
        return CodingHeadline{CodingHeadlineText::tr("The test could not run."), recordError(*test.report.error), Tone::Warning};
    if (test.report.trouble && test.report.trouble->kind == ProgramError::Kind::Ended)
        return CodingHeadline{CodingHeadlineText::tr("The program did not finish."), programErrorText(*test.report.trouble),
                              Tone::Bad};
    if (test.exception)
        return CodingHeadline{CodingHeadlineText::tr("Line %1 has an error.").arg(test.exception->place.line),
                              withAdvice(test.exception->message, test.report), Tone::Bad};
    if (test.report.trouble)
        return CodingHeadline{CodingHeadlineText::tr("The program cannot be tested yet."), programErrorText(*test.report.trouble),
                              Tone::Bad};
    return std::nullopt;
}

/// Why a stage neither passed nor failed.
QString undecidedReason(const ProgramReport &report, ProgramStage stage)
{
    for (const ProgramCheck check : report.assignment->stage(stage).checks) {
        const CheckResult &result = report.resultOf(check);
        if (result.status == CheckResult::Status::NotRun && result.reason != CheckResult::Reason::NoClock)
            return checkDetails(result).join(u' ');
    }
    return {};
}

/// Turns the headline of a pass into that of a pass with warnings, if there are any. The result lists them.
CodingHeadline withWarnings(const CodingHeadline &passed, const ProgramReport &report)
{
    const QList<ProgramWarning> warnings = report.warnings();
    if (warnings.isEmpty())
        return passed;
    return {warnings.size() == 1 ? CodingHeadlineText::tr("Passed, with 1 warning.")
                                 : CodingHeadlineText::tr("Passed, with %1 warnings.").arg(warnings.size()),
            passed.title + u' ' + passed.detail, CodingHeadline::Tone::PassedWithWarnings, warningLines(warnings).join(u' ')};
}

QString passDetail(const ProgramReport &report, ProgramStage stage)
{
    if (report.refusal)
        return report.refusal->text();
    if (!report.skipped.isEmpty())
        return skippedStatementsText(report);
    if (QString caveat = serviceCaveat(report); !caveat.isEmpty())
        return caveat;
    const QStringList parts{stagePosition(stage), commitSettingsText(report.resultOf(ProgramCheck::PowerCut).settings),
                            CodingHeadlineText::tr("Checks passed: %1. Runs of your program: %L2.")
                                .arg(report.count(CheckResult::Status::Passed))
                                .arg(report.runs)};
    return parts.join(u' ').simplified();
}

} // namespace

CodingHeadline stageHeadline(const HandlerTest &test, ProgramStage stage, const QList<ProgramStage> &passedBefore)
{
    if (auto problem = problemHeadline(test)) {
        if (const auto failure = test.firstFailure()) {
            const ProgramStage failed = test.report.assignment->stageOf(failure->check);
            const QString earlier = passedBefore.contains(failed) ? CodingHeadlineText::tr("Stage %1 (%2) no longer passes.")
                                                                  : CodingHeadlineText::tr("Stage %1 (%2) must pass first.");
            if (const qsizetype rule = test.report.assignment->ruleOf(failure->check); rule >= 0)
                problem->detail.prepend(rulePosition(*test.report.assignment, rule) + QStringLiteral(". "));
            if (test.report.assignment->stageList.size() > 1)
                problem->detail.prepend((failed == stage
                                             ? stagePosition(stage)
                                             : earlier.arg(programStageNumber(failed)).arg(programStageTitle(failed))) +
                                        u' ');
        }
        return *problem;
    }
    if (const auto open = test.firstOpenStage(stage))
        return {CodingHeadlineText::tr("“%1” could not be decided.").arg(programStageTitle(*open)),
                undecidedReason(test.report, *open), CodingHeadline::Tone::Warning};
    return withWarnings({stageText(stage).success, passDetail(test.report, stage), CodingHeadline::Tone::Good}, test.report);
}

CodingHeadline ownProgramHeadline(const HandlerTest &test)
{
    if (const auto problem = problemHeadline(test))
        return *problem;
    const QString totals = programSummary(test.report).constFirst();
    if (!test.report.complete)
        return {CodingHeadlineText::tr("Some checks could not be decided."), totals, CodingHeadline::Tone::Warning};
    const QStringList detail{totals, test.report.cutsPower ? durabilityRuleText(true) : QString(),
                             skippedStatementsText(test.report), test.report.refusal ? test.report.refusal->text() : QString()};
    return withWarnings({CodingHeadlineText::tr("No check failed."), detail.join(u' ').simplified(), CodingHeadline::Tone::Good},
                        test.report);
}

QString firstHint(ProgramStage stage, const std::optional<HandlerTest> &test)
{
    const auto problem = test && !test->report.error ? problemHeadline(*test) : std::nullopt;
    if (!test || !problem)
        return stageText(stage).hints.constFirst();
    QStringList parts{CodingHeadlineText::tr("In your last test: %1").arg(problem->title), problem->detail};
    // Without a remedy, the idea of the stage that failed is the best help.
    const auto failure = test->firstFailure();
    if (failure && !failure->codingError() && FailureReport::of(*failure).diagnosis.remedy.isEmpty())
        parts << stageText(failure->assignment->stageOf(failure->check)).hints.constFirst();
    return parts.join(u' ');
}

QString stagePosition(ProgramStage stage)
{
    if (programStageNumber(stage) == 0)
        return CodingHeadlineText::tr("Assignment: %1.").arg(programStageTitle(stage));
    if (assignmentOf(stage).id != handlerAssignment().id) {
        return CodingHeadlineText::tr("Warm-up for stage %1, with a supplied handler: %2.")
            .arg(programStageNumber(stage))
            .arg(programStageTitle(stage));
    }
    return CodingHeadlineText::tr("Stage %1 of %2: %3.")
        .arg(programStageNumber(stage))
        .arg(handlerAssignment().stageList.size())
        .arg(programStageTitle(stage));
}

} // namespace retrylab
