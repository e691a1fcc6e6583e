#include "classroom/grading/gradetext.h"

#include "classroom/grading/costlyfailure.h"
#include "classroom/grading/gradestatus.h"
#include "course/progress/handinfile.h"
#include "handlers/checks/programstage.h"
#include "handlers/report/failureadvice.h"
#include "handlers/report/failurereport.h"
#include "handlers/report/programtext.h"
#include "model/design/request.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

/// Makes paths in the private folder relative, and abbreviates the teacher's home folder.
QString withoutLocalPaths(QString text, const Grade &grade)
{
    const auto patternOf = [](const QString &path) {
        QStringList components;
        for (const QString &component : path.split(u'/'))
            components << QRegularExpression::escape(component);
        return components.join(uR"([/\\]+)"_s);
    };
    if (grade.status == Grade::Status::Error) // Only the teacher sees it, and needs the folder.
        return text;
    if (!grade.privateFolder.isEmpty()) {
        const QString root = patternOf(grade.privateFolder);
        const QString workspace = uR"(checks(?:[/\\]+function)?(?:[/\\]+\d+-\d+)?)"_s;
        const QString privateFolders = root + uR"([/\\]+(?:%1-)?private[/\\]+)"_s.arg(workspace);
        text.replace(QRegularExpression(privateFolders + uR"(home\b)"_s), u"$HOME"_s);
        text.replace(QRegularExpression(privateFolders + uR"(tmp\b)"_s), u"$TMPDIR"_s);
        text.remove(QRegularExpression(privateFolders + uR"(work[/\\]+)"_s));
        text.remove(QRegularExpression(root + uR"((?:[/\\]+(?:submission|%1))?[/\\]*(?:\./)?)"_s.arg(workspace)));
    }
    if (const QString home = QDir::homePath(); home != QDir::rootPath())
        text.replace(QRegularExpression(uR"((?<![\w/]))"_s + patternOf(home) + uR"((?=[/\\]))"_s), u"~"_s);
    return text;
}

QString buildFailureText(const BuildResult &build)
{
    static const QRegularExpression errorLine(u"^.*(?:\\berror\\b|undefined reference).*$"_s,
                                              QRegularExpression::MultilineOption | QRegularExpression::CaseInsensitiveOption);
    switch (build.status) {
    case BuildResult::Status::TimedOut: return ProgramText::tr("The build timed out.");
    case BuildResult::Status::TooMuchOutput: return ProgramText::tr("The build printed too much output.");
    case BuildResult::Status::Stopped: return ProgramText::tr("The build was stopped.");
    case BuildResult::Status::Succeeded:
    case BuildResult::Status::Failed: break;
    }
    const auto error = errorLine.match(build.output);
    const QString line = (error.hasMatch() ? error.captured() : build.output.trimmed().section(u'\n', 0, 0)).trimmed();
    const QString failed = line.isEmpty() ? ProgramText::tr("The build failed.")
                                          : ProgramText::tr("The build failed: %1").arg(line);
    return build.refusal ? build.refusal->text() + u' ' + failed : failed;
}

QString unreadableFileText(const Submission::UnreadableFile &file)
{
    return ProgramText::tr("%1 was skipped: %2").arg(file.name, file.reason);
}

QString noProgramText(const Grade &grade)
{
    static const QRegularExpression document(uR"(\.(?:m?html?|pdf|md)$)"_s, QRegularExpression::CaseInsensitiveOption),
        onlineText(uR"(^(?:text|link|onlinetext)\.html$)"_s);
    if (const auto notebook = std::ranges::find_if(grade.ignoredFiles, isNotebook); notebook != grade.ignoredFiles.end())
        return ProgramText::tr("%1 is a notebook, which cannot be tested. Export it as a Python file.").arg(*notebook);
    if (!grade.unreadable.isEmpty())
        return unreadableFileText(grade.unreadable.constFirst());
    if (!grade.ignoredFiles.filter(onlineText).isEmpty())
        return ProgramText::tr("The student submitted text or a link instead of a file.");
    const QStringList documents = grade.ignoredFiles.filter(document);
    return documents.isEmpty() ? ProgramText::tr("No program was found.")
                               : unreadableFileText({documents.constFirst(), noHandInDataText()});
}

/// Why the program was not tested, or not to the end. Empty if it was.
QString untestedText(const Grade &grade)
{
    switch (grade.obstacle) {
    case Grade::Obstacle::NoProgram: return noProgramText(grade);
    case Grade::Obstacle::OtherLanguage: return ProgramText::tr("No program in the expected language was found.");
    case Grade::Obstacle::MainFileMissing: return ProgramText::tr("The main file %1 was not found.").arg(grade.mainFile);
    case Grade::Obstacle::BuildFailed: return buildFailureText(grade.build);
    case Grade::Obstacle::SetupFailed:
    case Grade::Obstacle::None: break;
    }
    if (grade.report.error && grade.status == Grade::Status::Error)
        return ProgramText::tr("Not graded because of a problem on this computer: %1").arg(grade.report.error->text());
    if (grade.report.error)
        return ProgramText::tr("The program could not be tested: %1").arg(grade.report.error->text());
    if (grade.report.trouble && !grade.mainFile.isEmpty() && grade.code.trimmed().isEmpty())
        return ProgramText::tr("%1 is empty.").arg(grade.mainFile);
    return grade.report.trouble ? programErrorText(*grade.report.trouble) : QString();
}

/// The stages without a verdict, and the checks that passed stages did without. Empty if there are none.
QString omissionText(const ProgramReport &report)
{
    if (const CheckResult *omitted = unexplainedOmissionIn(report))
        return ProgramText::tr("Not run: %1. %2").arg(programCheckId(omitted->check), checkDetails(*omitted).join(u' '));
    QStringList ids;
    for (const CheckResult &result : report.checks) {
        if (result.reason == CheckResult::Reason::NoClock &&
            stageStatus(report, report.assignment->stageOf(result.check)) == CheckResult::Status::Passed)
            ids << programCheckId(result.check);
    }
    return ids.isEmpty() ? QString() : ProgramText::tr("Not run: %1.").arg(ids.join(u", "_s));
}

QString failedCheckText(const ProgramFailure &failure)
{
    const TraceEntry *error = failure.codingError();
    const FailureReport report = FailureReport::of(failure);
    const QString text = error ? error->text + u'.' : misspeltReply(failure).isEmpty() ? report.headline : report.explanation();
    return ProgramText::tr("Check “%1” failed: %2").arg(programCheckId(failure.check), text);
}

/// What became of the files that were not graded.
QStringList otherFileLines(const Grade &grade)
{
    QStringList lines, ignored = grade.ignoredFiles;
    if (const auto &handIn = grade.ambiguous)
        lines << (handIn->isLatest ? ProgramText::tr("%1 is the latest of several hand-ins with this name.")
                                   : ProgramText::tr("%1 is not the latest hand-in with this name."))
                     .arg(inOneLine(handIn->file));
    if (grade.obstacle == Grade::Obstacle::NoProgram)
        ignored.removeIf([named = noProgramText(grade)](const QString &path) { return named.startsWith(path); });
    if (!ignored.isEmpty())
        lines << ProgramText::tr("Ignored: %1.").arg(inOneLine(ignored.join(u", "_s)));
    if (grade.hasOtherSolution)
        lines << ProgramText::tr("An ignored program has a lower score. Check which one was meant.");
    if (grade.isFromEarlierAttempt)
        lines << ProgramText::tr("The latest upload could not be tested, so an earlier one was graded.");
    else if (grade.hasUntestableProgram && grade.status == Grade::Status::Review)
        lines << ProgramText::tr("An ignored program could not be tested.");
    for (const Submission::UnreadableFile &file : grade.unreadable)
        lines << unreadableFileText(file);
    return lines;
}

/// What the tests alone do not show about the main file.
QString originText(const Grade &grade)
{
    return grade.supplied == SuppliedProgram::Example   ? ProgramText::tr("The code is the same as Retry Lab’s own example.")
           : grade.supplied == SuppliedProgram::Starter ? ProgramText::tr("The program is the starter, unchanged.")
                                                        : QString();
}

QString slipText(const ProgramFailure &failure)
{
    const int line = lineOfEarlyReply(failure);
    return line > 0
               ? ProgramText::tr("Line %1 replies before the commit, and that one mistake can cost several stages.").arg(line)
               : failedCheckText(failure);
}

/// A hand-in does not record which version of the tests it passed, but none has accepted synchronous=OFF.
bool failsEveryPowerCutTest(const ProgramReport &report)
{
    const CheckResult &result = report.resultOf(ProgramCheck::PowerCut);
    return result.status == CheckResult::Status::Failed && result.settings && result.settings->levels == QList{Synchronous::Off};
}

/// Empty if every stage that a hand-in claims has passed.
QString unconfirmedStagesText(const Grade &grade)
{
    QStringList titles;
    for (const ProgramStage stage : grade.report.assignment->stages()) {
        if (grade.claimedStages.contains(programStageId(stage)) &&
            stageStatus(grade.report, stage) != CheckResult::Status::Passed)
            titles << programStageTitle(stage);
    }
    if (titles.isEmpty() || grade.status == Grade::Status::Error)
        return {};
    QString text = ProgramText::tr("Claimed in the hand-in, but not confirmed: %1.").arg(titles.join(u", "_s));
    if (titles != QStringList{programStageTitle(ProgramStage::PowerCut)} || !failsEveryPowerCutTest(grade.report))
        text += u' ' + ProgramText::tr("The tests have changed, so an older Retry Lab may have given a different result.");
    return text;
}

/// Each failure, and one line for each reason why a stage or a rule has no verdict.
QList<GradeSection> checkSections(const ProgramReport &report)
{
    QList<GradeSection> sections;
    QStringList reasons;
    QHash<QString, QStringList> titlesByReason;
    for (const CheckResult &result : report.checks) {
        const ProgramStage stage = report.assignment->stageOf(result.check);
        const qsizetype rule = report.assignment->ruleOf(result.check);
        const QString details = checkDetails(result, false).join(u'\n'); // The reader of a page may not have the lessons.
        const QString title = rule < 0 ? programStageTitle(stage) : ProgramText::tr("Rule %1").arg(rule + 1);
        const auto status = rule < 0 ? stageStatus(report, stage) : ruleStatus(report.checks, report.assignment->rules[rule]);
        if (result.status == CheckResult::Status::Failed) {
            sections.append({u"✗ %1 (%2): %3"_s.arg(title, programCheckId(result.check), checkResultTitle(result)), details});
        } else if (result.status == CheckResult::Status::NotRun && status != CheckResult::Status::Failed &&
                   !titlesByReason[details].contains(title)) {
            reasons << details;
            titlesByReason[details] << title;
        }
    }
    reasons.removeDuplicates();
    for (QString &reason : reasons)
        reason.prepend(titlesByReason[reason].join(u", "_s) + u": "_s);
    if (!reasons.isEmpty())
        sections.append({report.assignment->rules.isEmpty() ? ProgramText::tr("Stages with checks that were not run")
                                                            : ProgramText::tr("Rules with checks that were not run"),
                         reasons.join(u'\n')});
    return sections;
}

} // namespace

QString unconfinedGradingText()
{
    return ProgramText::tr("Retry Lab cannot confine programs on this computer. The students’ programs could read, change or "
                           "delete your files, and use the network.");
}

QString gradeNote(const Grade &grade)
{
    constexpr qsizetype kLongestPart = 250, kMaxFileLines = 3;
    const QString untested = untestedText(grade);
    QStringList parts{originText(grade), unconfirmedStagesText(grade)};
    if (const QList<ProgramFailure> failures = grade.report.failures(); !failures.isEmpty())
        parts << failedCheckText(failures.constFirst());
    if (grade.report.refusal && !grade.report.trouble)
        parts << grade.report.refusal->text();
    if (const auto slip = likelySlipIn(grade.report))
        parts << slipText(*slip);
    if (const auto costly = costlyFailureIn(grade))
        parts << costlyFailureText(*costly, *grade.report.assignment);
    parts << skippedStatementsText(grade.report);
    parts << (untested.isEmpty() ? omissionText(grade.report) : untested);
    if (grade.report.resultOf(ProgramCheck::PowerCut).mayUndo)
        parts << ProgramText::tr("A power cut can undo the last commit, so the program fails the strict durability rule.");
    QStringList warnings;
    for (const ProgramWarning warning : grade.report.warnings())
        warnings << warningName(warning);
    if (!warnings.isEmpty())
        parts << (warnings.size() == 1 ? ProgramText::tr("Warning: %1.")
                                       : ProgramText::tr("%1 warnings: %2.").arg(warnings.size()))
                     .arg(warnings.join(u"; "_s));
    if (grade.wasMainChosen)
        parts << ProgramText::tr("Main file: %1.").arg(grade.mainFile);
    parts += otherFileLines(grade).mid(0, kMaxFileLines);
    parts.removeAll(QString());
    parts.removeDuplicates();
    for (QString &part : parts)
        part = inOneLine(withoutLocalPaths(part, grade).simplified(), kLongestPart);
    return parts.join(u' ');
}

QList<GradeSection> gradeDetails(const Grade &grade)
{
    const bool hasResults = grade.report.count(CheckResult::Status::NotRun) < grade.report.checks.size();
    QStringList summary;
    if (!grade.mainFile.isEmpty() && grade.obstacle != Grade::Obstacle::MainFileMissing)
        summary << ProgramText::tr("Main file: %1.").arg(inOneLine(grade.mainFile));
    if (const QString origin = originText(grade); !origin.isEmpty())
        summary << origin;
    if (!grade.claimedStages.isEmpty())
        summary << ProgramText::tr("This file was extracted from the student’s hand-in.");
    if (const QString untested = untestedText(grade); !untested.isEmpty())
        summary << untested;
    if (const QString unconfirmed = unconfirmedStagesText(grade); !unconfirmed.isEmpty())
        summary << unconfirmed;
    if (hasResults)
        summary << programSummary(grade.report, false);
    else if (!grade.report.skipped.isEmpty())
        summary << skippedStatementsText(grade.report);
    summary += otherFileLines(grade);
    summary.removeDuplicates();
    QList<GradeSection> sections{{ProgramText::tr("Summary"), summary.join(u'\n')}};
    if (grade.obstacle == Grade::Obstacle::BuildFailed && !grade.build.output.trimmed().isEmpty())
        sections.append({ProgramText::tr("Build output"), grade.build.output.trimmed()});
    if (const auto &trouble = grade.report.trouble; trouble && !trouble->end.errorOutput.trimmed().isEmpty()) {
        constexpr qsizetype kShownCharacters = 4000;
        const QString output = withoutLocalPaths(QString::fromUtf8(trouble->end.errorOutput), grade);
        sections.append({ProgramText::tr("Error output"), output.right(kShownCharacters).trimmed()});
    }
    if (const QList<ProgramWarning> warnings = grade.report.warnings(); !warnings.isEmpty()) {
        QStringList texts;
        for (const ProgramWarning warning : warnings)
            texts << warningText(warning);
        sections.append({u"△ "_s + ProgramText::tr("Warnings"), texts.join(u"\n\n"_s)});
    }
    if (hasResults)
        sections += checkSections(grade.report);
    for (GradeSection &section : sections)
        section.text = withoutLocalPaths(section.text, grade);
    return sections;
}

} // namespace retrylab
