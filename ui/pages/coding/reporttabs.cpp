#include "pages/coding/reporttabs.h"

#include "handlers/report/runtext.h"
#include "pages/coding/checklistview.h"
#include "pages/coding/chipbutton.h"
#include "pages/coding/resultpane.h"
#include "pages/coding/taskview.h"
#include "pages/coding/trypane.h"
#include "support/files/typedpath.h"
#include "widgets/codefont.h"
#include "widgets/elidedlabel.h"

#include <QEvent>
#include <QPlainTextEdit>
#include <QStackedWidget>

namespace retrylab {

ReportTabs::ReportTabs()
    : Card({}), m_title(new ElidedLabel), m_stack(new QStackedWidget), m_task(new TaskView), m_try(new TryPane),
      m_result(new ResultPane), m_checks(new CheckListView), m_output(new QPlainTextEdit)
{
    QFont bold;
    bold.setBold(true);
    m_title->setFont(bold);
    m_title->setContentsMargins(4, 0, 0, 0);
    m_output->setObjectName(QStringLiteral("programOutput"));
    m_output->setReadOnly(true);
    m_output->setFrameShape(QFrame::NoFrame);
    m_output->setFont(codeFont());
    auto *header = new QHBoxLayout;
    header->setSpacing(2);
    header->addWidget(m_title, 1);
    for (const char *name : {"showTask", "showTry", "showResult", "showChecks", "showOutput"}) {
        auto *link = new ChipButton(name, ChipButton::Look::Link);
        link->setCheckable(true);
        connect(link, &QPushButton::clicked, this, [this, tab = Tab(m_links.size())] { showTab(tab); });
        header->addWidget(link);
        m_links << link;
    }
    for (QWidget *page : std::initializer_list<QWidget *>{m_task, m_try, m_result, m_checks, m_output})
        m_stack->addWidget(page);
    contents().addLayout(header);
    contents().addWidget(m_stack, 1);
    refresh();
}

ReportTabs::Tab ReportTabs::currentTab() const
{
    return Tab(m_stack->currentIndex());
}

void ReportTabs::showTab(Tab tab)
{
    m_stack->setCurrentIndex(int(tab));
    refresh();
    Q_EMIT tabChanged();
}

void ReportTabs::setCanTry(bool canTry)
{
    m_links[int(Tab::Try)]->setVisible(canTry);
    if (!canTry && currentTab() == Tab::Try)
        showTab(Tab::Task);
}

void ReportTabs::setOutdated(bool isOutdated)
{
    if (std::exchange(m_isOutdated, isOutdated) == isOutdated)
        return;
    m_checks->setOutdated(isOutdated);
    refresh();
}

void ReportTabs::reset(const Assignment &assignment, const QList<ProgramCheck> &checks)
{
    m_test.reset();
    m_task->setLastTest({});
    m_result->showTest({});
    m_checks->reset(assignment, checks);
    refresh();
}

void ReportTabs::addResult(const CheckResult &result)
{
    m_checks->addResult(result);
}

void ReportTabs::showTest(const HandlerTest &test, const QList<ExecutedStep> &survived)
{
    m_test = test;
    m_survived = survived;
    m_task->setLastTest(test);
    m_result->showTest(test, survived);
    for (const CheckResult &result : test.report.checks)
        m_checks->addResult(result);
    if (!test.report.error && !test.report.trouble)
        m_task->setCurrentRule(firstOpenRule(*test.report.assignment, test.report.checks));
    showTab(Tab::Result);
}

QString ReportTabs::outputText() const
{
    if (!m_test)
        return {};
    const auto printedBy = [](const ProgramEnd &end) {
        QString text = QString::fromUtf8(end.output + end.errorOutput);
        for (const TraceEntry &entry : text.isEmpty() ? end.trace : QList<TraceEntry>()) // A power cut leaves only the trace.
            text += entry.kind == TraceEntry::Kind::Output ? entry.text : QString();
        return text.isEmpty() ? tr("(no output)") + u'\n' : text;
    };
    const auto failure = m_test->firstFailure();
    if (!failure && m_test->report.trouble)
        return printedBy(m_test->report.trouble->end);
    QStringList runs;
    const QList<ExecutedStep> passed = m_survived.isEmpty() ? m_test->report.resultOf(ProgramCheck::Replay).survived.value(0)
                                                            : m_survived;
    for (const ExecutedStep &step : failure ? failure->steps : passed) {
        for (const ProgramRun &run : step.result.runs) {
            const Request &request = run.exchange.request;
            if (m_test->report.assignment->service) {
                runs << QStringLiteral("# %1\n").arg(invocationText(run.exchange)) +
                            QString::fromUtf8(run.end.errorOutput + run.end.output);
                continue;
            }
            runs << QStringLiteral("$ … %1 %2 %3\n")
                            .arg(shellWord(request.scope), shellWord(request.rid), shellWord(request.payload)) +
                        printedBy(run.end);
        }
    }
    return runs.join(u'\n');
}

void ReportTabs::refresh()
{
    const QStringList names{tr("Task"), tr("Try it"), tr("Test result"), tr("All checks"), tr("Output")};
    for (int i = 0; i < m_links.size(); ++i) {
        m_links[i]->setText(names[i]);
        m_links[i]->setChecked(Tab(i) == currentTab());
    }
    m_links[int(Tab::Result)]->setVisible(m_test.has_value());
    m_links[int(Tab::Output)]->setVisible(m_test.has_value());
    const bool showsRun = currentTab() == Tab::Result && m_test && m_result->showsRun();
    m_title->setText(m_isOutdated && currentTab() > Tab::Try ? tr("Previous version")
                     : !showsRun                             ? QString()
                     : m_test->firstFailure()                ? tr("The shortest failing run")
                                                             : tr("A run that passed"));
    m_output->setAccessibleName(names[int(Tab::Output)]);

    if (currentTab() == Tab::Output) // It can be large.
        m_output->setPlainText(outputText());
}

void ReportTabs::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        refresh();
    Card::changeEvent(event);
}

} // namespace retrylab
