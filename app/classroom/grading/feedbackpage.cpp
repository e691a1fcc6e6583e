#include "classroom/grading/feedbackpage.h"

#include "classroom/grading/graderecord.h"
#include "export/sheet/sheet.h"
#include "handlers/checks/programstage.h"
#include "handlers/report/programtext.h"
#include "model/design/request.h"
#include "support/files/textfile.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr char kFeedbackHeader[] = "<!DOCTYPE html>\n<!-- Retry Lab feedback page -->\n";
constexpr char kIdPrefix[] = "<!-- student: ";

constexpr QStringView kFeedbackTemplate = uR"(<html lang="%1">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>%2</title>
<style>
:root { color-scheme: light dark; --good: #00694d; --bad: #a3122a; --warn: #8a5a00; }
@media (prefers-color-scheme: dark) { :root { --good: #5fd3ac; --bad: #ff8578; --warn: #f0c04f; } }
body { font: 1rem/1.5 system-ui, sans-serif; max-width: 52rem; margin: 2rem auto; padding: 0 1rem; overflow-wrap: anywhere; }
h2 { font-size: 1.1rem; margin: 1.8rem 0 .4rem; }
table { border-collapse: collapse; }
th, td { text-align: left; padding: .3rem 2rem .3rem 0; border-bottom: 1px solid #8886; }
pre { white-space: pre-wrap; margin: 0; padding: .7rem; background: #8882; border-radius: .3rem; font-size: .9rem; }
.comment { white-space: pre-wrap; margin: 0 0 1.5rem; padding-left: .8rem; border-left: .25rem solid #8888; }
mark { color: var(--bad); background: #f442; font-weight: bold; }
.passed { color: var(--good); }
.warned, .risk { color: var(--warn); font-weight: bold; }
.failed { color: var(--bad); font-weight: bold; }
</style>
</head>
<body>
<h1>%2</h1>
%3%4%5</body>
</html>
)";

QString feedbackText(const QString &plain)
{
    return printableText(QString(plain).remove(u'\r')).toHtmlEscaped();
}

/// As HTML.
QString numberedCode(const QByteArray &bytes, const QList<int> &markedLines)
{
    constexpr qsizetype kMaxLines = 1000, kLongestLine = 300;
    QStringList lines = readableText(bytes).split(u'\n');
    while (!lines.isEmpty() && lines.constLast().trimmed().isEmpty())
        lines.removeLast();
    const bool isCut = lines.size() > kMaxLines;
    lines = lines.mid(0, kMaxLines);
    for (int number = 1; number <= lines.size(); ++number) {
        QString &line = lines[number - 1];
        const bool isMarked = markedLines.contains(number);
        line = feedbackText(QString::number(number).rightJustified(3) + (isMarked ? u"▸ "_s : u"  "_s) +
                            line.left(kLongestLine).replace(u'\t', u"    "_s) +
                            (line.size() > kLongestLine ? u"…"_s : QString()));
        if (isMarked)
            line = u"<mark>%1</mark>"_s.arg(line);
    }
    return lines.join(u'\n') + (isCut ? u"\n…"_s : QString());
}

QString resultRow(const QString &title, const QString &style, const QString &result)
{
    return u"<tr><th scope=\"row\">%1</th><td class=\"%2\">%3</td></tr>\n"_s.arg(feedbackText(title), style,
                                                                                 feedbackText(result));
}

QString statusRow(const QString &title, CheckResult::Status status, int warnings)
{
    return status == CheckResult::Status::Passed && warnings > 0
               ? resultRow(title, u"warned"_s, u"△ "_s + passedText(warnings))
               : resultRow(title, checkStatusId(status), checkStatusText(status));
}

/// The result of each rule, or else of each stage.
QString resultTable(const GradeRecord &record)
{
    QString rows;
    for (qsizetype i = 0; i < record.rules.size(); ++i)
        rows += statusRow(numberedRuleTitle(*record.assignment, i), record.rules[i], record.warningCounts.value(i));
    for (const ProgramStage stage : record.rules.isEmpty() ? record.assignment->stages() : QList<ProgramStage>()) {
        rows += record.isAtRiskIn(stage) ? resultRow(programStageTitle(stage), u"risk"_s, stageResultText(record, stage))
                                         : statusRow(programStageTitle(stage), record.statusOf(stage), record.warningsIn(stage));
    }
    return u"<table>\n%1</table>\n"_s.arg(rows) + (testsDurability(*record.assignment)
                                                       ? u"<p>%1</p>\n"_s.arg(feedbackText(durabilityRuleText(record.isStrict)))
                                                       : QString());
}

} // namespace

QByteArray feedbackPage(const GradeRecord &record)
{
    const bool isTested = record.testStatus != Grade::Status::Error; // An error's text is only for the teacher.
    QString verdict = u"<p>%1</p>\n"_s.arg(feedbackText(scoreText(record))), details;
    const TeacherEdit edit = record.hasConflictingEdit ? TeacherEdit() : record.edit;
    if (const QString comment = edit.comment.trimmed(); !comment.isEmpty())
        verdict += u"<h2>%1</h2>\n<p class=\"comment\">%2</p>\n"_s.arg(feedbackText(ProgramText::tr("Teacher’s comment")),
                                                                       feedbackText(comment));
    if (isTested && !edit.isEmpty())
        verdict += u"<h2>%1</h2>\n"_s.arg(feedbackText(ProgramText::tr("Test results")));
    const QString block = u"<h2>%1</h2>\n<pre>%2</pre>\n"_s;
    for (const GradeSection &section : isTested ? record.sections : QList<GradeSection>())
        details += block.arg(feedbackText(section.heading), feedbackText(section.text));
    if (const QString code = numberedCode(record.code, record.failureLines); !code.isEmpty())
        details += block.arg(feedbackText(inOneLine(record.mainFile)), code);
    const QString title = ProgramText::tr("Feedback for %1").arg(record.student);
    const QByteArray id = record.id.isEmpty() ? QByteArray() : kIdPrefix + record.id.toUtf8().toHex() + " -->\n";
    return kFeedbackHeader + id +
           kFeedbackTemplate
               .arg(Language::current(), feedbackText(title), verdict, isTested ? resultTable(record) : QString(), details)
               .toUtf8();
}

QString studentIdIn(const QByteArray &page)
{
    const QByteArray prefix = QByteArray(kFeedbackHeader) + kIdPrefix;
    return page.startsWith(prefix) ? QString::fromUtf8(QByteArray::fromHex(page.mid(prefix.size()).split(' ').constFirst()))
                                   : QString();
}

bool isFeedbackPage(const QByteArray &content)
{
    return content.startsWith(kFeedbackHeader);
}

} // namespace retrylab
