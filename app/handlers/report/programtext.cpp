#include "handlers/report/programtext.h"

#include "course/lessons/lessonreader.h"
#include "handlers/report/failureadvice.h"
#include "handlers/report/failurereport.h"
#include "handlers/report/failurestory.h"
#include "handlers/report/runtext.h"
#include "handlers/tracing/tracerecorder.h"
#include "model/design/request.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

#include <QFileInfo>
#include <QLocale>
#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

namespace {

/// The last non-empty line, where most programs print their error.
QString lastLine(const QByteArray &text)
{
    return inOneLine(QString::fromUtf8(text.trimmed().split('\n').constLast()));
}

QString reasonText(const CheckResult &result)
{
    switch (result.reason) {
    case CheckResult::Reason::Unfinished: return ProgramText::tr("Testing stopped before this check.");
    case CheckResult::Reason::Prerequisite:
        return ProgramText::tr("“%1” must pass first.").arg(programCheckTitle(result.prerequisite));
    case CheckResult::Reason::NotRequested: return ProgramText::tr("This check was not requested.");
    case CheckResult::Reason::NotTraced:
        return (ProgramText::tr("Faults cannot be injected, because Retry Lab cannot follow this program here.") + u' ' +
                result.detail)
            .trimmed();
    case CheckResult::Reason::NoClock:
        if (!result.detail.isEmpty())
            return ProgramText::tr("The program’s clock cannot be moved.") + u' ' + result.detail;
        return ProgramText::tr(
            "The program’s clock cannot be moved, for example because it is statically linked or written in Go.");
    case CheckResult::Reason::NeedsClockToDecide:
        return ProgramText::tr(
            "After a fault, the program does not reply. It may be waiting for a lease to expire, but its clock "
            "cannot be moved to find out.");
    case CheckResult::Reason::NoDiskModel:
        return result.detail.isEmpty()
                   ? ProgramText::tr("The program uses FILE in a way that the disk model does not support.")
                   : ProgramText::tr("The program syncs other files next to FILE, which the disk model does not cover: %1")
                         .arg(result.detail);
    case CheckResult::Reason::NeedsSoleConnection:
        return ProgramText::tr("In WAL mode, power cuts must also be tested with another connection open. The program then gives "
                               "no reply, or uses FILE in a way that the disk model does not support.");
    case CheckResult::Reason::NoFaultPoints:
        return ProgramText::tr("The program makes no system call at which this fault could be injected.");
    }
    return {};
}

QStringList passedLines(const CheckResult &result)
{
    QStringList lines{ProgramText::tr("No failure. Histories tested: %1.").arg(result.histories)};
    for (const ProgramCheck broken : result.limitedBy)
        lines << ProgramText::tr("Some histories are left out until “%1” passes.").arg(programCheckTitle(broken));
    return lines + warningLines(result.warnings);
}

/// Why a program that ended by itself gave no reply to its first request.
QString missingReplyText(const ProgramError &error)
{
    const ProgramEnd &end = error.end;
    if (end.errorOutput.contains("SyntaxError: Non-UTF-8 code") || end.errorOutput.contains("cannot contain null bytes"))
        return ProgramText::tr(
            "Python cannot read the file, because it is saved in another encoding, such as UTF-16. Save it as UTF-8.");
    const TraceEntry *caught = lastCaughtError(end.trace);
    const bool hasErrorOutput = !end.errorOutput.trimmed().isEmpty();
    QStringList parts;
    if (hasErrorOutput && end.reason == ProgramEnd::Reason::Exited && end.code != 0) {
        parts << ProgramText::tr("The program stopped with an error: “%1”.").arg(errorMessageIn(end.errorOutput));
    } else {
        parts << (caught ? caughtErrorText(*caught) : endText(end));
        if (!caught && end.reason == ProgramEnd::Reason::Exited)
            parts << (error.returnsReply ? ProgramText::tr("submit() must return NEW n, REPLAY n or PAYLOAD_CONFLICT.")
                                         : ProgramText::tr("It must print a line with NEW n, REPLAY n or PAYLOAD_CONFLICT."));
        if (hasErrorOutput)
            parts << ProgramText::tr("Error output: “%1”").arg(errorMessageIn(end.errorOutput));
    }
    if (caught && !parts.contains(caughtErrorText(*caught)))
        parts << caughtErrorText(*caught);
    if (!end.output.trimmed().isEmpty())
        parts << ProgramText::tr("Output: “%1”").arg(lastLine(end.output));
    if (!error.usesFile && parts.constFirst().contains(u"no such table"))
        parts << ProgramText::tr("The tables are in the database whose path is the first argument. Check which file you open.");
    if (const QString advice = adviceForError(parts.join(u' ')); !advice.isEmpty())
        parts << advice;
    if (end.errorOutput.contains("EOFError"))
        parts << ProgramText::tr("The request is in the command-line arguments; standard input is empty.");
    return parts.join(u' ');
}

QString troubleText(const ProgramError &error)
{
    QString text;
    switch (error.kind) {
    case ProgramError::Kind::Ended:
        text = endText(error.end);
        if (const TraceEntry *caught = firstCaughtError(error.end.trace))
            text += u' ' + caughtErrorText(*caught);
        if (const auto &place = error.end.lastLine)
            text += u' ' + ProgramText::tr("It was at line %1: %2").arg(QString::number(place->line), inOneLine(place->text));

        break;
    case ProgramError::Kind::NotFollowed:
        return ProgramText::tr("Retry Lab cannot follow this program, so it cannot supply the services.") + u' ' + error.reason;
    case ProgramError::Kind::NoAnswer: return missingReplyText(error);
    case ProgramError::Kind::NeverWrote:
        text = ProgramText::tr("The program replied but never modified the SQLite file passed as its first argument.");
        if (const TraceEntry *caught = lastCaughtError(error.end.trace))
            text += u' ' + caughtErrorText(*caught);
        if (!error.end.otherFiles.isEmpty())
            text += u' ' + ProgramText::tr("It wrote to %1 instead.").arg(error.end.otherFiles.join(QStringLiteral(", ")));
        break;
    case ProgramError::Kind::OtherFiles:
        text = ProgramText::tr("The program also writes to files that cannot be restored after a kill: %1. Store all state in "
                               "the file passed as the first argument, or in the same directory.")
                   .arg(error.end.otherFiles.join(QStringLiteral(", ")));
        break;
    }
    if (!error.end.errorOutput.trimmed().isEmpty())
        text += u' ' + ProgramText::tr("Error output: “%1”").arg(errorMessageIn(error.end.errorOutput));
    return text;
}

QString lastCommitWarning()
{
    return ProgramText::tr(
        "This check accepts SQLite’s default, synchronous=FULL. In DELETE mode, however, only synchronous=EXTRA "
        "protects the last commit: with FULL, a power cut just after it can still roll it back.");
}

} // namespace

QString checkStatusId(CheckResult::Status status)
{
    return status == CheckResult::Status::Passed   ? QStringLiteral("passed")
           : status == CheckResult::Status::Failed ? QStringLiteral("failed")
                                                   : QStringLiteral("not-run");
}

QString checkStatusText(CheckResult::Status status)
{
    return status == CheckResult::Status::Passed   ? QStringLiteral("✓ ") + ProgramText::tr("passed")
           : status == CheckResult::Status::Failed ? QStringLiteral("✗ ") + ProgramText::tr("failed")
                                                   : QStringLiteral("– ") + ProgramText::tr("not run");
}

QString checkResultTitle(const CheckResult &result)
{
    const QString title = result.isStrict ? ProgramText::tr("A power cut loses no acknowledged job")
                                          : programCheckTitle(result.check);
    return result.status == CheckResult::Status::Passed && !result.limitedBy.isEmpty()
               ? ProgramText::tr("%1 (partly tested)").arg(title)
               : title;
}

QStringList checkDetails(const CheckResult &result, bool citesLesson)
{
    if (result.status == CheckResult::Status::NotRun)
        return {reasonText(result)};
    if (result.status == CheckResult::Status::Passed && result.check == ProgramCheck::PowerCut) {
        const QString passed = result.histories == 0 ? ProgramText::tr("No failure. Every simulated power cut leaves the same "
                                                                       "rows as a kill, and the program recovers from those.")
                                                     : ProgramText::tr("No failure. Histories tested: %1.").arg(result.histories);
        QStringList lines{passed, commitSettingsText(result.settings), result.mayUndo ? lastCommitWarning() : QString()};
        lines.removeAll(QString());
        return lines;
    }
    if (result.status == CheckResult::Status::Passed)
        return passedLines(result);
    // The failures of one check nearly always have one cause, so only the first is described.
    const ProgramFailure &first = result.failures.constFirst();
    const QString id = citesLesson ? FailureReport::of(first).diagnosis.lesson : QString();
    if (id.isEmpty())
        return storyOf(first);
    const auto lesson = readLesson(builtInLessons() + u'/' + id);
    return storyOf(first)
           << ProgramText::tr("See the lesson “%1”.").arg(lesson ? lesson->proseIn(Language::current()).title : id);
}

QString checkStatusText(const CheckResult &result)
{
    return result.status == CheckResult::Status::Passed && !result.warnings.isEmpty()
               ? QStringLiteral("△ ") + passedText(result.warnings.size())
               : checkStatusText(result.status);
}

QString serviceCaveat(const ProgramReport &report)
{
    const auto &service = report.assignment->service;
    return service && report.complete ? ProgramText::tr(service->caveat) : QString();
}

QString durabilityRuleId(bool isStrict)
{
    return isStrict ? QStringLiteral("strict") : QStringLiteral("lenient");
}

QString durabilityRuleText(bool isStrict)
{
    return isStrict
               ? ProgramText::tr("Durability rule: strict. Every acknowledged job must survive a power cut.")
               : ProgramText::tr("Durability rule: lenient. A power cut may undo the last commit, as SQLite’s defaults allow.");
}

std::optional<bool> usesStrictDurability(const ProgramReport &report)
{
    return report.cutsPower ? std::optional(report.resultOf(ProgramCheck::PowerCut).isStrict) : std::nullopt;
}

QString skippedStatementsText(const ProgramReport &report)
{
    QList<SkippedStatement> ranges;
    for (const SkippedStatement &statement : report.skipped) {
        if (!ranges.isEmpty() && statement.firstLine <= ranges.constLast().lastLine + 1)
            ranges.last().lastLine = statement.lastLine;
        else
            ranges << statement;
    }
    QStringList numbers;
    for (const SkippedStatement &range : std::as_const(ranges))
        numbers << QString::number(range.firstLine) +
                       (range.lastLine > range.firstLine ? u'–' + QString::number(range.lastLine) : QString());
    return numbers.isEmpty() ? QString()
                             : ProgramText::tr("submit() was called directly, without running these lines: %1.")
                                   .arg(numbers.join(QStringLiteral(", ")));
}

QStringList programSummary(const ProgramReport &report, bool showsCoverage)
{
    using Status = CheckResult::Status;
    const QLocale locale;
    QStringList lines{ProgramText::tr("%1 passed, %2 failed, %3 not run.")
                          .arg(report.count(Status::Passed))
                          .arg(report.count(Status::Failed))
                          .arg(report.count(Status::NotRun))};
    if (const qsizetype warnings = report.warnings().size(); warnings > 0)
        lines.first() += u' ' + ProgramText::tr("Warnings: %1.").arg(warnings);
    if (!report.fallbackReason.isEmpty() && report.tracer == TracerKind::Seccomp)
        lines << report.fallbackReason + u' ' +
                     ProgramText::tr("It was traced with seccomp instead, which works only on Linux and shows no source lines.");
    if (report.callsFunction)
        lines << ProgramText::tr("The file does not read its arguments, so its function submit() was called directly.");
    if (!report.skipped.isEmpty())
        lines.last() = skippedStatementsText(report);
    if (report.refusal && report.failures().isEmpty() && !report.trouble)
        lines << report.refusal->text();
    if (const auto isStrict = usesStrictDurability(report); isStrict && showsCoverage)
        lines << durabilityRuleText(*isStrict);
    if (const auto first = std::ranges::find(report.checks, Status::Failed, &CheckResult::status); first != report.checks.end())
        return lines << ProgramText::tr("Start with “%1”.").arg(checkResultTitle(*first));
    if (const QString caveat = serviceCaveat(report); !caveat.isEmpty())
        lines << caveat;
    if (showsCoverage && report.power && report.power->isSupported) {
        lines << ProgramText::tr("Power cuts were simulated with a disk model (cut points: %1, disk states: %2).")
                     .arg(locale.toString(report.power->cutPoints), locale.toString(report.power->states));
    }
    if (report.power && report.power->mayUndo)
        lines << lastCommitWarning() << ProgramText::tr("This program fails the strict durability rule.");
    if (report.afterRecords.jobs > 1)
        lines << ProgramText::tr("A retry repeats the job once its record is deleted, so keep records for "
                                 "longer than clients may retry.");
    if (!report.logs.isEmpty())
        lines << ProgramText::tr("The program also appends to these files, which were not restored: %1")
                     .arg(report.logs.join(QStringLiteral(", ")));
    return lines;
}

QString programErrorText(const ProgramError &error)
{
    return error.end.refusal ? error.end.refusal->text() + u' ' + troubleText(error) : troubleText(error);
}

/// Node prints an indented stack trace and its version after the message.
QString errorMessageIn(const QByteArray &text)
{
    static const QRegularExpression error(QStringLiteral("^(?=\\S).*error.*$"),
                                          QRegularExpression::MultilineOption | QRegularExpression::CaseInsensitiveOption);

    const QString decoded = QString::fromUtf8(text);
    QString line = lastLine(text);
    for (auto errors = error.globalMatch(decoded); errors.hasNext();)
        line = inOneLine(errors.next().captured());
    const auto place = exceptionLine(text);
    return place ? QStringLiteral("%1 (%2:%3)").arg(line, QFileInfo(place->file).fileName(), QString::number(place->line)) : line;
}

} // namespace retrylab
