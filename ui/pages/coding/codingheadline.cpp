#include "pages/coding/codingheadline.h"

#include "handlers/assignments/assignments.h"
#include "handlers/report/failureadvice.h"
#include "handlers/report/failureheadline.h"
#include "handlers/report/failuretext.h"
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

QString withAdvice(const QString &message)
{
    const QString advice = adviceForError(message);
    return advice.isEmpty() ? message : message + QStringLiteral(". ") + advice;
}

/// Empty if the program was tested and nothing failed.
std::optional<CodingHeadline> problemHeadline(const HandlerTest &test)
{
    using Tone = CodingHeadline::Tone;
    if (const auto failure = test.firstFailure())
        return CodingHeadline{failureHeadline(*failure), failureExplanation(*failure), Tone::Bad};
    if (test.report.error)
        return CodingHeadline{CodingHeadlineText::tr("The test could not run."), recordError(*test.report.error), Tone::Warning};
    if (test.report.trouble && test.report.trouble->kind == ProgramError::Kind::Ended)
        return CodingHeadline{CodingHeadlineText::tr("The program did not finish."), programErrorText(*test.report.trouble),
                              Tone::Bad};
    if (test.exception)
        return CodingHeadline{CodingHeadlineText::tr("Line %1 has an error.").arg(test.exception->place.line),
                              withAdvice(test.exception->message), Tone::Bad};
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

/// Whether this error, caught or not, keeps the loser of a race from replying.
bool losesRaceWith(const ProgramReport &report, const char *error)
{
    const auto isCaught = [error](const TraceEntry &entry) {
        return entry.kind == TraceEntry::Kind::CaughtError && entry.text.contains(QLatin1StringView(error));
    };
    const auto hasLost = [&](const ProgramRun &run) {
        return !run.exchange.reply && (run.end.errorOutput.contains(error) || std::ranges::any_of(run.end.trace, isCaught));
    };
    return std::ranges::any_of(report.resultOf(ProgramCheck::Race).survived, [&hasLost](const QList<ExecutedStep> &steps) {
        return !steps.isEmpty() && std::ranges::any_of(steps.constFirst().result.runs, hasLost);
    });
}

/// Explains an error in a race that passed. Empty if there is none.
QString raceErrorAdvice(const ProgramReport &report)
{
    for (const QList<ExecutedStep> &steps : report.resultOf(ProgramCheck::Race).survived) {
        for (const ProgramRun &run : steps.constFirst().result.runs) {
            if (const QString why = run.exchange.reply ? QString() : instantLockErrorAdvice(run.end.trace); !why.isEmpty())
                return CodingHeadlineText::tr(
                           "One client gets “database is locked” and must retry, which is safe. %1 BEGIN IMMEDIATE would wait.")
                    .arg(why);
        }
    }
    if (losesRaceWith(report, "database is locked")) {
        return CodingHeadlineText::tr("One client gets “database is locked” and must retry, which is safe. To make it wait "
                                      "instead, use BEGIN IMMEDIATE before the lookup, on a connection with a timeout.");
    }
    if (losesRaceWith(report, "IntegrityError")) {
        return CodingHeadlineText::tr("A constraint stops the second INSERT, so one client gets an error and must retry. That "
                                      "is safe, but BEGIN IMMEDIATE before the lookup would make it wait instead.");
    }
    return {};
}

} // namespace

CodingHeadline stageHeadline(const HandlerTest &test, ProgramStage stage, const QList<ProgramStage> &passedBefore)
{
    if (auto problem = problemHeadline(test)) {
        if (const auto failure = test.firstFailure()) {
            const ProgramStage failed = test.report.assignment->stageOf(failure->check);
            const QString earlier = passedBefore.contains(failed) ? CodingHeadlineText::tr("Stage %1 (%2) no longer passes.")
                                                                  : CodingHeadlineText::tr("Stage %1 (%2) must pass first.");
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
    if (!test.report.skipped.isEmpty())
        return {stageText(stage).success, skippedStatementsText(test.report), CodingHeadline::Tone::Good};
    const bool isAboutRaces = test.report.assignment->stage(stage).mainCheck == ProgramCheck::Race;
    QStringList remarks = serviceRemarks(test.report);
    if (remarks.size() > 2) // The limit of the verdict and one piece of advice. All checks lists the rest.
        remarks.remove(1, remarks.size() - 2);
    if (const QString advice = isAboutRaces ? raceErrorAdvice(test.report) : remarks.join(u' '); !advice.isEmpty())
        return {stageText(stage).success, advice, CodingHeadline::Tone::Good};
    const QStringList detail{stagePosition(stage), commitSettingsText(test.report.resultOf(ProgramCheck::PowerCut).settings),
                             CodingHeadlineText::tr("Checks passed: %1. Runs of your program: %L2.")
                                 .arg(test.report.count(CheckResult::Status::Passed))
                                 .arg(test.report.runs)};
    return {stageText(stage).success, detail.join(u' ').simplified(), CodingHeadline::Tone::Good};
}

CodingHeadline ownProgramHeadline(const HandlerTest &test)
{
    if (const auto problem = problemHeadline(test))
        return *problem;
    const QString totals = programSummary(test.report).constFirst();
    if (!test.report.complete)
        return {CodingHeadlineText::tr("Some checks could not be decided."), totals, CodingHeadline::Tone::Warning};
    const QStringList detail{totals, test.report.cutsPower ? durabilityRuleText(true) : QString(),
                             skippedStatementsText(test.report)};
    return {CodingHeadlineText::tr("No check failed."), detail.join(u' ').simplified(), CodingHeadline::Tone::Good};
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
