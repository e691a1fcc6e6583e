#include "classroom/grading/gradetext.h"

#include "classroom/grading/gradestatus.h"
#include "course/progress/handinfile.h"
#include "handlers/checks/programstage.h"
#include "handlers/report/failuretext.h"
#include "handlers/report/programtext.h"
#include "handlers/stages/sourcetext.h"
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
    if (!grade.privateFolder.isEmpty())
        text.remove(QRegularExpression(patternOf(grade.privateFolder) +
                                       uR"((?:[/\\]+(?:submission|checks(?:[/\\]+\d+\b)?))?[/\\]*(?:\./)?)"_s));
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
    return line.isEmpty() ? ProgramText::tr("The build failed.") : ProgramText::tr("The build failed: %1").arg(line);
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
    if (const QStringList misnamed = grade.ignoredFiles.filter(u".py.txt"_s, Qt::CaseInsensitive); !misnamed.isEmpty())
        return ProgramText::tr("%1 was saved as a text file. Its name must end in .py.").arg(misnamed.constFirst());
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
    return ProgramText::tr("Check “%1” failed: %2.")
        .arg(programCheckId(failure.check), error ? error->text : failureWords(failure));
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

QString numberedCode(const QByteArray &bytes)
{
    constexpr qsizetype kMaxLines = 1000, kLongestLine = 300;
    const auto code = decodeSource(bytes);
    QStringList lines = code ? code->split(u'\n') : QStringList();
    while (!lines.isEmpty() && lines.constLast().trimmed().isEmpty())
        lines.removeLast();
    const bool isCut = lines.size() > kMaxLines;
    lines = lines.mid(0, kMaxLines);
    for (qsizetype i = 0; i < lines.size(); ++i)
        lines[i] = QString::number(i + 1).rightJustified(3) + u"  "_s + lines[i].left(kLongestLine).replace(u'\t', u"    "_s) +
                   (lines[i].size() > kLongestLine ? u"…"_s : QString());
    return lines.join(u'\n') + (isCut ? u"\n…"_s : QString());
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

QList<GradeSection> checkSections(const ProgramReport &report)
{
    QList<GradeSection> sections;
    QStringList reasons;
    for (const CheckResult &result : report.checks) {
        const QString details = checkDetails(result).join(u'\n');
        if (result.status == CheckResult::Status::Failed) {
            sections.append({u"✗ %1 (%2): %3"_s.arg(programStageTitle(report.assignment->stageOf(result.check)),
                                                    programCheckId(result.check), checkResultTitle(result)),
                             details});
        } else if (result.status == CheckResult::Status::NotRun) {
            reasons << programStageTitle(report.assignment->stageOf(result.check)) + u": "_s + details;
        }
    }
    reasons.removeDuplicates();
    if (!reasons.isEmpty())
        sections.append({ProgramText::tr("Stages that could not be fully tested"), reasons.join(u'\n')});
    return sections;
}

} // namespace

QString gradingWarning()
{
    return ProgramText::tr("Grading runs the students’ programs on this computer with your permissions, without a sandbox. A "
                           "program can read, change or delete your files and use the network. Unless you trust the code, grade "
                           "in a container or virtual machine.");
}

QString gradeNote(const Grade &grade)
{
    constexpr qsizetype kLongestPart = 250, kMaxFileLines = 3;
    const QString untested = untestedText(grade);
    QStringList parts{unconfirmedStagesText(grade)};
    if (const QList<ProgramFailure> failures = grade.report.failures(); !failures.isEmpty())
        parts << failedCheckText(failures.constFirst());
    if (const auto slip = likelySlipIn(grade.report))
        parts << failedCheckText(*slip);
    parts << (untested.isEmpty() ? omissionText(grade.report) : untested);
    if (passesWithRisk(grade.report, ProgramStage::PowerCut))
        parts << ProgramText::tr(
            "A power cut can still undo the last commit; “retrylab grade --strict-durability” would fail this program.");
    if (grade.wasMainChosen)
        parts << ProgramText::tr("Main file: %1.").arg(grade.mainFile);
    parts += otherFileLines(grade).mid(0, kMaxFileLines);
    parts.removeAll(QString());
    parts.removeDuplicates();
    for (QString &part : parts)
        part = inOneLine(withoutLocalPaths(part, grade).simplified(), kLongestPart);
    return parts.join(u' ');
}

QString scoreText(const Grade &grade)
{
    QString score = ProgramText::tr("Stages passed: %1 of %2")
                        .arg(stagesPassed(grade.report))
                        .arg(grade.report.assignment->stages().size());
    if (passesWithRisk(grade.report, ProgramStage::PowerCut))
        score = ProgramText::tr("%1, but Power cut is at risk and would fail the course’s stricter test").arg(score);
    return grade.status == Grade::Status::Error ? ProgramText::tr("Not graded")
           : grade.status == Grade::Status::Review
               ? ProgramText::tr("%1 (provisional: the teacher sets the final score)").arg(score)
               : score;
}

QList<GradeSection> gradeDetails(const Grade &grade)
{
    const bool hasResults = grade.report.count(CheckResult::Status::NotRun) < grade.report.checks.size();
    QStringList summary;
    if (!grade.mainFile.isEmpty() && grade.obstacle != Grade::Obstacle::MainFileMissing)
        summary << ProgramText::tr("Main file: %1.").arg(inOneLine(grade.mainFile));
    if (!grade.claimedStages.isEmpty())
        summary << ProgramText::tr("This file was extracted from the student’s hand-in.");
    if (const QString untested = untestedText(grade); !untested.isEmpty())
        summary << untested;
    if (const QString unconfirmed = unconfirmedStagesText(grade); !unconfirmed.isEmpty())
        summary << unconfirmed;
    if (hasResults)
        summary << programSummary(grade.report);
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
    if (hasResults)
        sections += checkSections(grade.report);
    for (GradeSection &section : sections)
        section.text = withoutLocalPaths(section.text, grade);
    if (const QString code = numberedCode(grade.code); !code.isEmpty())
        sections.append({inOneLine(grade.mainFile), code});
    return sections;
}

QString gradingTotalsText(const QList<Grade> &grades, qsizetype students)
{
    const auto count = [&grades](Grade::Status status) { return std::ranges::count(grades, status, &Grade::status); };
    QStringList parts{ProgramText::tr("Graded: %1 of %2").arg(count(Grade::Status::Graded)).arg(students)};
    if (count(Grade::Status::Review) > 0)
        parts << ProgramText::tr("to review: %1").arg(count(Grade::Status::Review));
    const auto isAtRisk = [](const Grade &grade) { return passesWithRisk(grade.report, ProgramStage::PowerCut); };
    if (const auto atRisk = std::ranges::count_if(grades, isAtRisk); atRisk > 0)
        parts << ProgramText::tr("at risk: %1").arg(atRisk);
    if (count(Grade::Status::Error) > 0)
        parts << ProgramText::tr("errors on this computer: %1").arg(count(Grade::Status::Error));
    if (grades.size() < students)
        parts << ProgramText::tr("remaining: %1").arg(students - grades.size());
    return parts.join(u", "_s);
}

QString savedFeedbackText(const QString &folder, const QString &moodleZip)
{
    const QString saved = ProgramText::tr("Feedback pages were saved in %1.").arg(QDir::toNativeSeparators(folder));
    return moodleZip.isEmpty() ? saved : saved + u' ' + ProgramText::tr("For Moodle, upload %1.").arg(moodleZip);
}

} // namespace retrylab
