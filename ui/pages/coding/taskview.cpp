#include "pages/coding/taskview.h"

#include "handlers/assignments/assignments.h"
#include "handlers/stages/stagetext.h"
#include "pages/coding/codingheadline.h"
#include "widgets/codefont.h"
#include "widgets/screenreader.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QRegularExpression>
#include <QScrollBar>

#include <utility>

namespace retrylab {

namespace {

/// Text between backticks becomes code.
QString taskHtml(const QString &text)
{
    static const QRegularExpression code(QStringLiteral("`([^`]+)`"));
    return text.toHtmlEscaped().replace(code, QStringLiteral("<code>\\1</code>"));
}

QString taskParagraph(const QString &text)
{
    return QStringLiteral("<p>%1</p>").arg(taskHtml(text));
}

QString taskItems(const QStringList &items)
{
    QString html;
    for (const QString &item : items)
        html += QStringLiteral("<li>%1</li>").arg(taskHtml(item));
    return html;
}

} // namespace

TaskView::TaskView()
{
    setObjectName(QStringLiteral("codingTask"));
    setFrameShape(QFrame::NoFrame);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard | Qt::LinksAccessibleByMouse |
                            Qt::LinksAccessibleByKeyboard);
    setOpenLinks(false);
    connect(this, &QTextBrowser::anchorClicked, this, [this] {
        const int position = verticalScrollBar()->value();
        m_showsAllRules = !m_showsAllRules;
        refresh();
        verticalScrollBar()->setValue(position);
    });
}

void TaskView::setStage(std::optional<ProgramStage> stage)
{
    m_stage = stage;
    refresh();
}

void TaskView::setWarning(const QString &text)
{
    if (std::exchange(m_warning, text) != text)
        refresh();
}

void TaskView::setCurrentRule(qsizetype rule)
{
    if (!m_stage || assignmentOf(*m_stage).rules.isEmpty())
        return;
    m_currentRules[*m_stage] = rule;
    refresh();
}

void TaskView::setPassed(bool isPassed)
{
    if (std::exchange(m_isPassed, isPassed) != isPassed && m_stage && !assignmentOf(*m_stage).rules.isEmpty())
        refresh();
}

void TaskView::setFailedEarlier(ProgramStage stage)
{
    if (m_failedEarlier.contains(stage) || assignmentOf(stage).rules.isEmpty())
        return;
    m_failedEarlier << stage;
    refresh();
}

void TaskView::setLastTest(const std::optional<HandlerTest> &test)
{
    m_lastTest = test;
    if (shownHints() > 0)
        refresh();
}

QString TaskView::hint(ProgramStage stage, int index) const
{
    return index == 0 ? firstHint(stage, m_lastTest) : stageText(stage).hints.at(index);
}

int TaskView::shownHints() const
{
    return m_stage ? m_shownHints.value(*m_stage) : 0;
}

bool TaskView::hasMoreHints() const
{
    return m_stage && shownHints() < stageText(*m_stage).hints.size();
}

void TaskView::showNextHint()
{
    if (!m_stage || !hasMoreHints())
        return;
    const QString text = hint(*m_stage, m_shownHints[*m_stage]++);
    refresh();
    verticalScrollBar()->setValue(int(document()->size().height()));
    announce(*this, text);
}

QString TaskView::rulesHtml(ProgramStage stage) const
{
    const Assignment &assignment = assignmentOf(stage);
    const QStringList statements = stageText(stage).rules;
    const bool isTested = m_currentRules.contains(stage);
    const bool isUnknown = !isTested && !m_isPassed && m_failedEarlier.contains(stage);
    const qsizetype current = m_currentRules.value(stage, m_isPassed || isUnknown ? statements.size() : 0);
    QString html;
    for (qsizetype rule = 0; rule < statements.size(); ++rule) {
        const QString statement = QStringLiteral("<br>") + taskHtml(statements[rule]);
        if (rule == current) {
            html += QStringLiteral("<table class=current width='100%' cellpadding=6><tr><td><b>%1</b>%2</td></tr></table>")
                        .arg(rulePosition(assignment, rule).toHtmlEscaped(), statement);
        } else {
            const QString title = isTested && rule < current ? QStringLiteral("<span class=passed>%1 ✓</span>")
                                                             : QStringLiteral("<span class=open>%1</span>");
            html += QStringLiteral("<p class=rule>%1%2</p>")
                        .arg(title.arg(numberedRuleTitle(assignment, rule).toHtmlEscaped()),
                             m_showsAllRules || isUnknown ? statement : QString());
        }
    }
    const QString toggle = m_showsAllRules ? tr("Collapse the rules") : tr("Show all rules in full");
    html += isUnknown ? taskParagraph(tr("Press F5 to see which rule to work on next."))
                      : QStringLiteral("<p class=rule><a href=rules>%1</a></p>").arg(toggle);
    return html + taskParagraph(ruleScoringText());
}

QString TaskView::stageHtml(ProgramStage stage) const
{
    const StageText text = stageText(stage);
    QString html;
    if (!m_warning.isEmpty())
        html += QStringLiteral("<p class=warning>%1</p>").arg(m_warning.toHtmlEscaped());
    for (const QString &paragraph : text.task)
        html += taskParagraph(paragraph);
    if (!text.rules.isEmpty())
        html += rulesHtml(stage);
    for (const InterfaceText &function : interfaceText(assignmentOf(stage)))
        html += QStringLiteral("<p><b><code>%1</code></b></p><ul>%2</ul>").arg(function.heading, taskItems(function.items));

    for (int i = 0; i < shownHints(); ++i) {
        html += QStringLiteral("<p><b class=hint>%1</b> %2</p>")
                    .arg(tr("Hint %1 of %2.").arg(i + 1).arg(text.hints.size()), taskHtml(hint(stage, i)));
    }
    if (!hasMoreHints())
        html += QStringLiteral("<pre>%1</pre>").arg(text.code.toHtmlEscaped());
    return html;
}

void TaskView::refresh()
{
    const Colors &colors = colorsOf(palette());
    document()->setIndentWidth(18);
    document()->setDefaultStyleSheet(
        QStringLiteral(
            "code, pre { font-family: '%1' } pre { background: %2; white-space: pre-wrap } li { margin-bottom: 3px }"
            "code { background: %2 } .hint { color: %3 } .warning { color: %4; font-weight: bold; white-space: pre-wrap }")
            .arg(codeFont().families().constFirst(), colors.window.name(), colors.transaction.name(), colors.warn.name()) +
        QStringLiteral(".current { background: %1; margin: 3px 0 } .rule { margin: 3px 7px } .passed { color: %2 } "
                       ".open { color: %3 } a { color: %4 }")
            .arg(colors.transactionFill.name(), colors.good.name(), colors.dim.name(), colors.transaction.name()));
    setAccessibleName(tr("Task"));
    if (m_stage)
        return setHtml(stageHtml(*m_stage));
    setHtml(
        taskParagraph(tr("Enter the command that starts your program, in any language. It is invoked as `COMMAND FILE SCOPE RID "
                         "PAYLOAD`, once for each request.")) +
        taskParagraph(tr("It must use `FILE`, a new SQLite database with the tables `jobs` and `requests`, and print `NEW n`, "
                         "`REPLAY n` or `PAYLOAD_CONFLICT`.")) +
        taskParagraph(tr("A Python file may instead define `submit(path, scope, rid, payload)`. For Python, the tab “Try it” "
                         "appears, where you can send, kill and step requests by hand.")) +
        QStringLiteral("<pre>%1</pre>").arg(handlerAssignment().schema.toHtmlEscaped()));
}

void TaskView::changeEvent(QEvent *event)
{
    QTextBrowser::changeEvent(event);
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange)
        refresh();
}

} // namespace retrylab
