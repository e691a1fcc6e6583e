#include "classroom/grading/gradetext.h"

#include "handlers/checks/programstage.h"
#include "handlers/report/failuretext.h"
#include "handlers/report/programtext.h"
#include "model/design/request.h"
#include "support/i18n/contexts.h"

#include <QDir>
#include <QRegularExpression>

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

bool hasFailedWithMessage(const ProgramError &trouble)
{
    return trouble.kind == ProgramError::Kind::NoAnswer && trouble.end.reason == ProgramEnd::Reason::Exited &&
           trouble.end.code != 0 && !trouble.end.errorOutput.trimmed().isEmpty();
}

/// Why the program was not tested, or not to the end. Empty if it was.
QString untestedText(const Grade &grade)
{
    switch (grade.obstacle) {
    case Grade::Obstacle::NoProgram: return ProgramText::tr("No program was found.");
    case Grade::Obstacle::OtherLanguage: return ProgramText::tr("No program in the expected language was found.");
    case Grade::Obstacle::MainFileMissing: return ProgramText::tr("The main file %1 was not found.").arg(grade.mainFile);
    case Grade::Obstacle::BuildFailed: return buildFailureText(grade.build);
    case Grade::Obstacle::SetupFailed:
    case Grade::Obstacle::None: break;
    }
    if (grade.report.error)
        return ProgramText::tr("The program could not be tested: %1").arg(grade.report.error->text());
    if (!grade.report.trouble)
        return {};
    ProgramError trouble = *grade.report.trouble;
    if (hasFailedWithMessage(trouble)) // A reminder of the reply format would only distract.
        trouble.kind = ProgramError::Kind::Ended;
    return programErrorText(trouble);
}

/// The checks that were not run, except where a failure explains it.
QStringList unexplainedOmissions(const ProgramReport &report)
{
    using Status = CheckResult::Status;
    QStringList ids;
    for (const CheckResult &result : report.checks) {
        if (result.status == Status::NotRun &&
            (report.count(Status::Failed) == 0 || stageStatus(report, stageOf(result.check)) == Status::Passed))
            ids << programCheckId(result.check);
    }
    return ids;
}

/// Empty if every stage that a hand-in claims has passed.
QString unconfirmedStagesText(const Grade &grade)
{
    QStringList titles;
    for (const ProgramStage stage : programStages()) {
        if (grade.claimedStages.contains(programStageId(stage)) &&
            stageStatus(grade.report, stage) != CheckResult::Status::Passed)
            titles << programStageTitle(stage);
    }
    return titles.isEmpty() ? QString()
                            : ProgramText::tr("Claimed in the hand-in, but not confirmed: %1.").arg(titles.join(u", "_s));
}

QList<GradeSection> checkSections(const ProgramReport &report)
{
    QList<GradeSection> failed, omitted;
    for (const CheckResult &result : report.checks) {
        const QString id = programCheckId(result.check), details = checkDetails(result).join(u'\n');
        if (result.status == CheckResult::Status::Failed) {
            failed.append(
                {u"✗ %1 (%2): %3"_s.arg(programStageTitle(stageOf(result.check)), id, programCheckTitle(result.check)), details});
        } else if (result.status == CheckResult::Status::NotRun) {
            if (!omitted.isEmpty() && omitted.constLast().text == details)
                omitted.last().heading += u", "_s + id;
            else
                omitted.append({checkStatusText(result.status) + u": "_s + id, details});
        }
    }
    return failed + omitted;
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
    constexpr qsizetype kLongestPart = 200;
    QString untested = untestedText(grade);
    if (const auto &trouble = grade.report.trouble; trouble && hasFailedWithMessage(*trouble))
        untested = untested.remove(endText(trouble->end)).trimmed(); // In a narrow column, the message matters most.
    QStringList parts;
    if (const QString unconfirmed = unconfirmedStagesText(grade); !unconfirmed.isEmpty())
        parts << unconfirmed;
    if (const QList<ProgramFailure> failures = grade.report.failures(); !failures.isEmpty()) {
        const ProgramFailure &first = failures.constFirst();
        parts << ProgramText::tr("Check “%1” failed: %2.")
                     .arg(programCheckId(first.check), programFaultWord(first.violation.fault));
    }
    if (!untested.isEmpty())
        parts << untested;
    else if (const QStringList omitted = unexplainedOmissions(grade.report); !omitted.isEmpty())
        parts << ProgramText::tr("Not run: %1.").arg(omitted.join(u", "_s));
    if (grade.wasMainChosen)
        parts << ProgramText::tr("Main file: %1.").arg(grade.mainFile);
    if (!grade.unreadable.isEmpty())
        parts << unreadableFileText(grade.unreadable.constFirst());
    for (QString &part : parts)
        part = inOneLine(withoutLocalPaths(part, grade).simplified(), kLongestPart);
    return parts.join(u' ');
}

QString scoreText(const Grade &grade)
{
    return ProgramText::tr("Stages passed: %1 of %2").arg(stagesPassed(grade.report)).arg(programStages().size());
}

QList<GradeSection> gradeDetails(const Grade &grade)
{
    const bool hasResults = grade.report.count(CheckResult::Status::NotRun) < grade.report.checks.size();
    QStringList summary;
    if (!grade.mainFile.isEmpty() && grade.obstacle != Grade::Obstacle::MainFileMissing)
        summary << ProgramText::tr("Main file: %1.").arg(inOneLine(grade.mainFile));
    if (const QString untested = untestedText(grade); !untested.isEmpty())
        summary << untested;
    if (const QString unconfirmed = unconfirmedStagesText(grade); !unconfirmed.isEmpty())
        summary << unconfirmed;
    if (hasResults)
        summary << programSummary(grade.report);
    for (const Submission::UnreadableFile &file : grade.unreadable)
        summary << unreadableFileText(file);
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
    return sections;
}

} // namespace retrylab
