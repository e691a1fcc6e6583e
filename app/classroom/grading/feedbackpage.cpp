#include "classroom/grading/feedbackpage.h"

#include "classroom/grading/gradestatus.h"
#include "classroom/grading/gradetext.h"
#include "export/sheet/sheet.h"
#include "handlers/checks/programstage.h"
#include "handlers/report/programtext.h"
#include "support/i18n/contexts.h"
#include "support/i18n/language.h"

namespace retrylab {

using namespace Qt::StringLiterals;

namespace {

constexpr char kFeedbackHeader[] = "<!DOCTYPE html>\n<!-- Retry Lab feedback page -->\n";
static_assert(sizeof kFeedbackHeader <= feedbackPageHeaderSize);

constexpr QStringView kFeedbackTemplate = uR"(<html lang="%1">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>%2</title>
<style>
:root { color-scheme: light dark; --good: #00694d; --bad: #b03a00; }
@media (prefers-color-scheme: dark) { :root { --good: #5fd3ac; --bad: #ff9d6b; } }
body { font: 1rem/1.5 system-ui, sans-serif; max-width: 52rem; margin: 2rem auto; padding: 0 1rem; overflow-wrap: anywhere; }
h2 { font-size: 1.1rem; margin: 1.8rem 0 .4rem; }
table { border-collapse: collapse; }
th, td { text-align: left; padding: .3rem 2rem .3rem 0; border-bottom: 1px solid #8886; }
pre { white-space: pre-wrap; margin: 0; padding: .7rem; background: #8882; border-radius: .3rem; font-size: .9rem; }
.passed { color: var(--good); }
.failed { color: var(--bad); font-weight: bold; }
</style>
</head>
<body>
<h1>%2</h1>
<p>%3</p>
<table>
%4</table>
%5</body>
</html>
)";

QString feedbackText(const QString &plain)
{
    return printableText(QString(plain).remove(u'\r')).toHtmlEscaped();
}

} // namespace

QByteArray feedbackPage(const Grade &grade)
{
    QString stages, sections;
    for (const ProgramStage stage : grade.report.assignment->stages()) {
        const CheckResult::Status status = stageStatus(grade.report, stage);
        stages += u"<tr><th scope=\"row\">%1</th><td class=\"%2\">%3</td></tr>\n"_s.arg(
            feedbackText(programStageTitle(stage)), passesWithRisk(grade.report, stage) ? u"risk"_s : checkStatusId(status),
            feedbackText(stageResultText(grade.report, stage)));
    }
    for (const GradeSection &section : gradeDetails(grade))
        sections += u"<h2>%1</h2>\n<pre>%2</pre>\n"_s.arg(feedbackText(section.heading), feedbackText(section.text));
    const QString title = ProgramText::tr("Feedback for %1").arg(grade.student);
    return kFeedbackHeader +
           kFeedbackTemplate.arg(Language::current(), feedbackText(title), feedbackText(scoreText(grade)), stages, sections)
               .toUtf8();
}

bool isFeedbackPage(const QByteArray &content)
{
    return content.startsWith(kFeedbackHeader);
}

} // namespace retrylab
