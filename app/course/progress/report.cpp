#include "course/progress/report.h"

#include "course/lessons/course.h"
#include "course/lessons/grading.h"
#include "course/lessons/markdown.h"
#include "course/progress/coursestatus.h"
#include "course/progress/puzzleanswer.h"
#include "course/progress/score.h"
#include "course/lessons/reviews.h"
#include "export/sheet/sheet.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

#include <QLocale>

#include <algorithm>

namespace retrylab {

namespace {

QString row(const QStringList &cells, const char *tag)
{
    QString html;
    for (const QString &cell : cells)
        html += QStringLiteral("<%1 align=\"left\" valign=\"top\">%2</%1>").arg(QString::fromLatin1(tag), cell);
    return QStringLiteral("<tr>%1</tr>").arg(html);
}

QStringList columnTitles()
{
    return {LessonText::tr("question"), LessonText::tr("your answer"), LessonText::tr("actual result"), LessonText::tr("correct")};
}

QString hintsText(const AnswerRecord &record)
{
    return LessonText::tr("hints used: %1").arg(record.hints);
}

QString activityText(const TaskActivity &activity)
{
    QStringList parts{LessonText::tr("attempts: %1").arg(activity.attempts), LessonText::tr("hints used: %1").arg(activity.hints)};
    if (activity.viewedSolution)
        parts << LessonText::tr("solution viewed");
    return parts.join(QStringLiteral(", "));
}

/// One table row, shared by all formats. Only `question` is Markdown; the rest is plain text.
struct ReportRow
{
    QString question, answer, note, result, mark;
    bool isWritten = false; ///< It has free text, and no result.
};

QList<ReportRow> reportRows(const Lesson &lesson, const Progress &progress)
{
    QList<ReportRow> rows;
    const auto answers = progress.lessons.value(lesson.id);
    for (const Question &question : lesson.questions) {
        const auto record = answers.constFind(question.id);
        const QString asked = lesson.proseIn(Language::current()).questions.value(question.id).text;
        const auto tasks = progress.activity.value(lesson.id);
        const QString activity = tasks.contains(question.id) ? activityText(tasks[question.id]) : QString();
        if (record == answers.cend()) {
            if (!activity.isEmpty())
                rows.append({asked, LessonText::tr("not solved"), activity, {}, {}});
            continue;
        }
        const QString answer = question.kind == Question::Kind::Break ? puzzleAnswerText(lesson, question, record->answer)
                                                                      : answerText(lesson, question, record->answer);
        const QString hints = activity.isEmpty() && record->hints > 0 ? hintsText(*record) : activity;
        if (question.kind != Question::Kind::Explain) {
            const QString subject = question.kind == Question::Kind::KillPoint ? factText(question.wanted.fact) + QStringLiteral(": ") : QString();
            rows.append({asked, answer, hints, subject + foundText(lesson, question, record->found),
                         record->right ? QStringLiteral("✓") : QStringLiteral("✗")});
            continue;
        }
        rows.append({asked, answer, hints, {}, {}, true});
        if (const QString last = progress.lastText(lesson.id, question.id); last != answer) {
            rows.append({LessonText::tr("Revised after the run"), last,
                         last.isEmpty() ? LessonText::tr("text deleted") : QString(), {}, {}, true});
        }
    }
    return rows;
}

/// A lesson's written answers or predictions, or the code of an assignment.
struct ReportSection
{
    QString title;
    QStringList lines = {};
    std::optional<QString> code = {};
    QList<ReportRow> rows = {};
};

struct ReportPart
{
    QString title;
    QStringList lines;
    QList<ReportSection> sections;
};

QString title()
{
    return LessonText::tr("Retry Lab hand-in");
}

QString nothingYet()
{
    return LessonText::tr("No lessons started yet.");
}

QString scoreOf(const Lesson &lesson, const HandIn &handIn)
{
    const Score score = totalScore({lesson}, handIn.progress.ofLesson(lesson.id));
    QStringList parts;
    if (score.predictions > 0)
        parts << LessonText::tr("correct: %1 of %2").arg(handIn.progress.right(lesson)).arg(lesson.gradedQuestions());
    if (score.solvedTasks > 0)
        parts << LessonText::tr("Task solved");
    return parts.isEmpty() ? LessonText::tr("No graded answers") : parts.join(QStringLiteral(" · "));
}

/// Who, how far, when and with what.
QStringList factsAbout(const CourseStatus &status, const HandIn &handIn)
{
    QStringList facts;
    if (!handIn.name.isEmpty())
        facts << LessonText::tr("Name: %1").arg(handIn.name);
    facts << passedStagesText(handIn.progress) << status.coreText();
    if (status.coreDone() > 0 && !status.left.isEmpty()) {
        QStringList titles;
        for (const CourseStatus::Item &item : status.left)
            titles << item.title;
        facts << LessonText::tr("Not done: %1").arg(titles.join(QStringLiteral("; ")));
    }
    return facts << LessonText::tr("Date: %1").arg(QLocale().toString(handIn.at.toLocalTime().date(), QLocale::LongFormat))
                 << LessonText::tr("Retry Lab %1, SQLite %2").arg(handIn.program, handIn.sqlite);
}

ReportSection codeSection(const QString &assignment, const SavedHandler &handler)
{
    const QList<CourseStage> stages = builtInCourse().stagesOf(assignment);
    QStringList lines;
    for (const CourseStage &stage : stages) {
        const QString title = builtInCourse().stageTitle(stage);
        const QList<ProgramWarning> warnings = handler.warnings.value(stage.id);
        lines << (handler.stages.contains(stage.id) ? QStringLiteral("%1 (%2)").arg(title, passedText(warnings.size()))
                                                    : LessonText::tr("%1 (not passed)").arg(title))
              << warningLines(warnings);
    }
    if (stages.size() == 1)
        return {lines.constFirst(), lines.sliced(1), handler.code};
    return {LessonText::tr("My handler: %1 of %2 stages passed").arg(handler.stages.size()).arg(stages.size()),
            lines << LessonText::tr("The course tests power cuts by the strict durability rule."), handler.code};
}

/// The student's own work comes first. Empty parts are left out.
QList<ReportPart> reportParts(const QList<Lesson> &lessons, const HandIn &handIn, const CourseStatus &status)
{
    const Course &course = builtInCourse();
    ReportPart code{LessonText::tr("Code"), {}, {}}, written{LessonText::tr("Written answers"), {}, {}},
        core{LessonText::tr("Predictions and puzzles"), {coreScore(lessons, handIn).text()}, {}},
        practice{status.practiceText(), {}, {}};
    for (const QString &assignment : course.assignments()) {
        if (handIn.progress.handlers.contains(assignment))
            code.sections << codeSection(assignment, handIn.progress.handlers[assignment]);
    }
    const QStringList optional = optionalLessonsOf(handIn);
    for (const Lesson &lesson : inCourseOrder(lessons)) {
        const QString &name = lesson.proseIn(Language::current()).title;
        ReportSection texts{name}, predictions{name, {scoreOf(lesson, handIn)}};
        for (const ReportRow &one : reportRows(lesson, handIn.progress))
            (one.isWritten ? texts : predictions).rows << one;
        if (lesson.isReview() && !predictions.rows.isEmpty()) {
            predictions.lines << toPlainText(reviewAssumptions(lesson));
            predictions.code = textOfCode(reviewedCode(lesson));
        }
        if (!texts.rows.isEmpty())
            written.sections << texts;
        if (!predictions.rows.isEmpty())
            (optional.contains(lesson.id) ? practice : core).sections << predictions;
    }
    QList<ReportPart> parts{code, written, core, practice};
    parts.removeIf([](const ReportPart &part) { return part.sections.isEmpty(); });
    return parts;
}

QString linesHtml(const QStringList &lines)
{
    QStringList escaped;
    for (const QString &line : lines)
        escaped << line.toHtmlEscaped();
    return lines.isEmpty() ? QString() : QStringLiteral("<p>%1</p>").arg(escaped.join(QStringLiteral("<br>")));
}

QString sectionHtml(const ReportSection &section)
{
    QString html = QStringLiteral("<h3>%1</h3>").arg(section.title.toHtmlEscaped()) + linesHtml(section.lines), table;
    if (section.code)
        html += QStringLiteral("<pre style=\"white-space:pre-wrap; font-size:small\">%1</pre>").arg(section.code->toHtmlEscaped());
    for (const ReportRow &one : section.rows) {
        QString answer = QStringLiteral("<span style=\"white-space:pre-wrap\">%1</span>")
                             .arg(one.answer.toHtmlEscaped().replace(u'\n', QStringLiteral("<br>")));
        if (!one.note.isEmpty())
            answer += QStringLiteral("<br><small>%1</small>").arg(one.note);
        if (one.isWritten)
            html += QStringLiteral("<div style=\"color:#555555\">%1</div><p style=\"margin-left:24px\">%2</p>").arg(toHtml(one.question), answer);
        else
            table += row({toHtml(one.question), answer, one.result.toHtmlEscaped(), one.mark}, "td");
    }
    return table.isEmpty() ? html
                           : html + QStringLiteral("<table border=\"1\" cellspacing=\"0\" cellpadding=\"5\" width=\"100%\">%1</table>")
                                        .arg(row(columnTitles(), "th") + table);
}

QString linesMarkdown(const QStringList &lines)
{
    QString text;
    for (const QString &line : lines)
        text += QStringLiteral("- %1\n").arg(markdownText(line.simplified()));
    return text.isEmpty() ? text : u'\n' + text;
}

QString codeMarkdown(const QString &code)
{
    qsizetype longest = 2, run = 0; // The fence must be longer than any run of backticks in the code.
    for (const QChar c : code) {
        run = c == u'`' ? run + 1 : 0;
        longest = std::max(longest, run);
    }
    return QStringLiteral("\n%1python\n%2\n%1\n").arg(QString(longest + 1, u'`'), code.endsWith(u'\n') ? code.chopped(1) : code);
}

void printSectionMarkdown(const ReportSection &section, QTextStream &out)
{
    out << "\n### " << markdownText(section.title) << '\n' << linesMarkdown(section.lines);
    if (section.code)
        out << codeMarkdown(*section.code);
    Sheet sheet;
    for (const QString &title : columnTitles())
        sheet.columns.append({{}, title});
    for (const ReportRow &one : section.rows) {
        const QString answer = one.answer.simplified() + (one.note.isEmpty() ? QString() : QStringLiteral(" (%1)").arg(one.note));
        if (one.isWritten) // The label keeps the answer from starting a line, where it could be read as a heading or a list.
            out << '\n' << markdownText(toPlainText(one.question).simplified()) << "\n\n> **" << LessonText::tr("Answer:") << "** " << markdownText(answer) << '\n';
        else
            sheet.rows.append({toPlainText(one.question), answer, one.result, one.mark});
    }
    if (!sheet.rows.isEmpty())
        print(sheet, Format::Markdown, out << '\n');
}

} // namespace

QString reportHtml(const QList<Lesson> &lessons, const HandIn &handIn)
{
    const CourseStatus status = courseStatusOf(lessons, handIn.progress);
    QString body;
    for (const ReportPart &part : reportParts(lessons, handIn, status)) {
        body += QStringLiteral("<h2>%1</h2>").arg(part.title.toHtmlEscaped()) + linesHtml(part.lines);
        for (const ReportSection &section : part.sections)
            body += sectionHtml(section);
    }
    if (body.isEmpty())
        body = linesHtml({nothingYet()});
    return QStringLiteral("<!DOCTYPE html><html lang=\"%1\"><head><meta charset=\"utf-8\">"
                          "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\"><title>%2</title>"
                          "<script type=\"application/json\">%5</script></head>"
                          "<body><h1>%2</h1>%3%4</body></html>")
        .arg(Language::current(), title().toHtmlEscaped(), linesHtml(factsAbout(status, handIn)), body, QString::fromLatin1(handIn.toJson()));
}

QString reportMarkdown(const QList<Lesson> &lessons, const HandIn &handIn)
{
    const CourseStatus status = courseStatusOf(lessons, handIn.progress);
    QString text;
    QTextStream out(&text);
    out << "# " << title() << '\n' << linesMarkdown(factsAbout(status, handIn));
    if (handIn.progress.isEmpty())
        out << '\n' << nothingYet() << '\n';
    for (const ReportPart &part : reportParts(lessons, handIn, status)) {
        out << "\n## " << markdownText(part.title) << '\n' << linesMarkdown(part.lines);
        for (const ReportSection &section : part.sections)
            printSectionMarkdown(section, out);
    }
    out << "\n<!-- " << handIn.toJson() << " -->\n";
    return text;
}

} // namespace retrylab
