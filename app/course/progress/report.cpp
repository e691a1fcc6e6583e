#include "course/progress/report.h"

#include "course/lessons/course.h"
#include "course/lessons/grading.h"
#include "course/lessons/markdown.h"
#include "course/progress/coursestatus.h"
#include "course/progress/score.h"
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
        const QString answer = answerText(lesson, question, record->answer);
        const QString hints = activity.isEmpty() && record->hints > 0 ? hintsText(*record) : activity;
        if (question.kind != Question::Kind::Explain) {
            const QString subject = question.kind == Question::Kind::KillPoint ? factText(question.wanted.fact) + QStringLiteral(": ") : QString();
            rows.append({asked, answer, hints, subject + foundText(lesson, question, record->found),
                         record->right ? QStringLiteral("✓") : QStringLiteral("✗")});
            continue;
        }
        rows.append({asked, answer, hints, {}, {}});
        if (const QString last = progress.lastText(lesson.id, question.id); last != answer) {
            rows.append({LessonText::tr("Revised after the run"), last,
                         last.isEmpty() ? LessonText::tr("text deleted") : QString(), {}, {}});
        }
    }
    return rows;
}

QString answersHtml(const Lesson &lesson, const Progress &progress)
{
    QString html = row(columnTitles(), "th");
    for (const ReportRow &one : reportRows(lesson, progress)) {
        QString answer = QStringLiteral("<span style=\"white-space:pre-wrap\">%1</span>")
                             .arg(one.answer.toHtmlEscaped().replace(u'\n', QStringLiteral("<br>")));
        if (!one.note.isEmpty())
            answer += QStringLiteral("<br><i>%1</i>").arg(one.note);
        html += row({toHtml(one.question), answer, one.result.toHtmlEscaped(), one.mark}, "td");
    }
    return QStringLiteral("<table border=\"1\" cellspacing=\"0\" cellpadding=\"5\" width=\"100%\">%1</table>").arg(html);
}

Sheet answersSheet(const Lesson &lesson, const Progress &progress)
{
    Sheet sheet;
    for (const QString &title : columnTitles())
        sheet.columns.append({{}, title});
    for (const ReportRow &one : reportRows(lesson, progress)) {
        QString answer = one.answer.simplified(); // A row is one line.
        if (!one.note.isEmpty())
            answer += QStringLiteral(" (%1)").arg(one.note);
        sheet.rows.append({toPlainText(one.question), answer, one.result, one.mark});
    }
    return sheet;
}

QString title()
{
    return LessonText::tr("Retry Lab: my predictions and results");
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

/// Who, how well, when and with what.
QStringList factsAbout(const QList<Lesson> &lessons, const HandIn &handIn)
{
    QStringList facts;
    if (!handIn.name.isEmpty())
        facts << LessonText::tr("Name: %1").arg(handIn.name);
    const CourseStatus status = courseStatusOf(lessons, handIn.progress);
    facts << status.coreText();
    if (status.coreDone() > 0 && !status.left.isEmpty()) {
        QStringList titles;
        for (const CourseStatus::Item &item : status.left)
            titles << item.title;
        facts << LessonText::tr("Not done: %1").arg(titles.join(QStringLiteral("; ")));
    }
    if (status.practiceDone > 0)
        facts << status.practiceText();
    return facts << totalScore(lessons, handIn.progress).text()
                 << LessonText::tr("Date: %1").arg(QLocale().toString(handIn.at.toLocalTime().date(), QLocale::LongFormat))
                 << LessonText::tr("Retry Lab %1, SQLite %2").arg(handIn.program, handIn.sqlite);
}

QString handlerTitle(const QString &assignment, const SavedHandler &handler)
{
    const QList<CourseStage> stages = builtInCourse().stagesOf(assignment);
    return stages.size() == 1 ? builtInCourse().stageTitle(stages.constFirst())
                              : LessonText::tr("My handler: %1 of %2 stages passed").arg(handler.stages.size()).arg(stages.size());
}

QStringList stageResults(const QString &assignment, const SavedHandler &handler)
{
    QStringList lines;
    for (const CourseStage &stage : builtInCourse().stagesOf(assignment)) {
        const QString line = handler.stages.contains(stage.id) ? LessonText::tr("%1 (passed)") : LessonText::tr("%1 (not passed)");
        lines << line.arg(builtInCourse().stageTitle(stage));
    }
    return lines;
}

QString handlerHtml(const QString &assignment, const SavedHandler &handler)
{
    return QStringLiteral("<h2>%1</h2><p>%2</p><pre style=\"white-space:pre-wrap; font-size:small\">%3</pre>")
        .arg(handlerTitle(assignment, handler), stageResults(assignment, handler).join(QStringLiteral("<br>")), handler.code.toHtmlEscaped());
}

QString handlerMarkdown(const QString &assignment, const SavedHandler &handler)
{
    qsizetype longest = 2, run = 0; // The fence must be longer than any run of backticks in the code.
    for (const QChar c : handler.code) {
        run = c == u'`' ? run + 1 : 0;
        longest = std::max(longest, run);
    }
    return QStringLiteral("\n## %1\n\n- %2\n\n%3python\n%4\n%3\n")
        .arg(handlerTitle(assignment, handler), stageResults(assignment, handler).join(QStringLiteral("\n- ")), QString(longest + 1, u'`'),
             handler.code.endsWith(u'\n') ? handler.code.chopped(1) : handler.code);
}

/// In course order.
QString handlersText(const SavedHandlers &handlers, QString (*format)(const QString &, const SavedHandler &))
{
    QString text;
    for (const QString &assignment : builtInCourse().assignments())
        text += handlers.contains(assignment) ? format(assignment, handlers[assignment]) : QString();
    return text;
}

} // namespace

QString reportHtml(const QList<Lesson> &lessons, const HandIn &handIn)
{
    QString body = handlersText(handIn.progress.handlers, handlerHtml);
    for (const Lesson &lesson : inCourseOrder(lessons)) {
        if (!reportRows(lesson, handIn.progress).isEmpty()) {
            body += QStringLiteral("<h2>%1</h2><p>%2</p>%3")
                        .arg(lesson.proseIn(Language::current()).title.toHtmlEscaped(), scoreOf(lesson, handIn),
                             answersHtml(lesson, handIn.progress));
        }
    }
    if (body.isEmpty())
        body = QStringLiteral("<p>%1</p>").arg(nothingYet());
    QStringList facts;
    for (const QString &fact : factsAbout(lessons, handIn))
        facts << fact.toHtmlEscaped();
    return QStringLiteral("<!DOCTYPE html><html lang=\"%1\"><head><meta charset=\"utf-8\"><title>%2</title>"
                          "<script type=\"application/json\">%5</script></head>"
                          "<body><h1>%2</h1><p>%3</p>%4</body></html>")
        .arg(Language::current(), title().toHtmlEscaped(), facts.join(QStringLiteral("<br>")), body, QString::fromLatin1(handIn.toJson()));
}

QString reportMarkdown(const QList<Lesson> &lessons, const HandIn &handIn)
{
    QString text = QStringLiteral("# %1\n\n").arg(title());
    for (const QString &fact : factsAbout(lessons, handIn))
        text += QStringLiteral("- %1\n").arg(markdownText(fact.simplified()));
    QTextStream out(&text);
    if (handIn.progress.isEmpty())
        out << '\n' << nothingYet() << '\n';
    out << handlersText(handIn.progress.handlers, handlerMarkdown);
    for (const Lesson &lesson : inCourseOrder(lessons)) {
        if (reportRows(lesson, handIn.progress).isEmpty())
            continue;
        out << "\n## " << markdownText(lesson.proseIn(Language::current()).title) << "\n\n" << scoreOf(lesson, handIn) << "\n\n";
        print(answersSheet(lesson, handIn.progress), Format::Markdown, out);
    }
    out << "\n<!-- " << handIn.toJson() << " -->\n";
    return text;
}

} // namespace retrylab
