#include "handlers/report/failurestory.h"

#include "handlers/report/failurereport.h"
#include "handlers/report/playback.h"
#include "handlers/report/runtext.h"
#include "handlers/report/servicetext.h"
#include "support/i18n/contexts.h"

#include <QFileInfo>

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kLongestStoryLine = 200;

QString placeText(const SourceLine &source)
{
    return u"%1:%2"_s.arg(inOneLine(QFileInfo(source.file).fileName()), QString::number(source.line));
}

QString eventLine(const Playback::Event &event, bool isRace)
{
    const bool isProgramsText = event.kind == Playback::Event::Kind::Statement || event.isException;
    QString line = isProgramsText ? inOneLine(event.detail, kLongestStoryLine) : event.detail;
    if (event.source)
        line.prepend(placeText(*event.source) + u": "_s);
    return isRace ? ProgramText::tr("Process %1: %2").arg(QString::number(event.processNumber()), line) : line;
}

QStringList indentedBlock(const QString &heading, const QStringList &lines)
{
    QStringList block{heading};
    for (const QString &line : lines)
        block << u"   "_s + inOneLine(line, kLongestStoryLine);
    return block;
}

/// What the program printed, unless runText() already shows exactly that.
QStringList outputLines(const ProgramRun &run)
{
    constexpr int kMaxLines = 6;
    const QStringList output = lastLines(run.end.output, kMaxLines);
    const bool isShown = output.isEmpty() || (output.size() == 1 && runText(run).contains(output[0]));
    return isShown || run.exchange.entry != EntryPoint::Submit ? QStringList()
                                                               : indentedBlock(ProgramText::tr("Output:"), output);
}

QString jobsText(const requestfile::Contents &contents)
{
    constexpr int kMaxShown = 6;
    if (!contents.intact)
        return ProgramText::tr("Jobs: unreadable");
    QStringList jobs;
    for (auto one = contents.jobs.cbegin(); one != contents.jobs.cend(); ++one)
        jobs << QString::number(one.key()) + u' ' + quotedText(one.value());
    if (jobs.size() > kMaxShown)
        jobs = QStringList{u"…"_s} + jobs.last(kMaxShown);
    return jobs.isEmpty() ? ProgramText::tr("Jobs: none") : ProgramText::tr("Jobs: %1").arg(jobs.join(u", "_s));
}

/// The first line introduces the step, and the others are its details.
QStringList stepLines(const ExecutedStep &executed, const Assignment &assignment)
{
    constexpr int kMaxEvents = 12;
    QStringList lines;
    for (const Playback::Event &event : Playback::eventsOf(executed, assignment, kMaxEvents))
        lines << eventLine(event, executed.step.isRace());
    if (!executed.step.runsProgram())
        return lines;
    for (const ProgramRun &run : executed.result.runs)
        lines += outputLines(run);
    if (!assignment.schema.isEmpty())
        lines << jobsText(executed.result.contents);
    if (assignment.service)
        lines << effectListText(executed.result.contents.effects, assignment);
    return lines;
}

/// From the last step that has any.
QStringList errorOutputLines(const ProgramFailure &failure)
{
    constexpr int kMaxLines = 12;
    for (auto one = failure.steps.crbegin(); one != failure.steps.crend(); ++one) {
        for (const ProgramRun &run : one->result.runs) {
            if (const QStringList lines = lastLines(run.end.errorOutput, kMaxLines); !lines.isEmpty())
                return indentedBlock(ProgramText::tr("Error output:"), lines);
        }
    }
    return {};
}

} // namespace

QStringList storyOf(const ProgramFailure &failure)
{
    const FailureReport report = FailureReport::of(failure);
    const auto &[cause, remedy, source, lesson] = report.diagnosis;
    QStringList lines{ProgramText::tr("Failure: %1").arg(report.headline)};
    if (!cause.isEmpty())
        lines << (source ? ProgramText::tr("Cause (%1): %2").arg(placeText(*source), cause)
                         : ProgramText::tr("Cause: %1").arg(cause));
    lines += report.observations;
    if (!remedy.isEmpty())
        lines << ProgramText::tr("Fix: %1").arg(remedy);
    for (qsizetype i = 0; i < failure.steps.size(); ++i) {
        QString prefix = QString::number(i + 1) + u". "_s;
        for (const QString &line : stepLines(failure.steps[i], *failure.assignment)) {
            lines << prefix + line;
            prefix.fill(u' ');
        }
    }
    if (!report.expected.isEmpty())
        lines << ProgramText::tr("Expected: %1").arg(report.expected) << ProgramText::tr("Actual: %1").arg(report.actual);
    return lines + errorOutputLines(failure);
}

} // namespace retrylab
