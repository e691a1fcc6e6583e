#pragma once

#include "handlers/stages/handlertest.h"
#include "widgets/card.h"

class QPlainTextEdit;
class QStackedWidget;

namespace retrylab {

class CheckListView;
class ChipButton;
class ElidedLabel;
class ResultPane;
class TaskView;
class TryPane;

/// The right half of the coding page. It shows one of the task, Try it, the result, the list of checks and the program's output.
class ReportTabs : public Card
{
    Q_OBJECT
public:
    enum class Tab { Task, Try, Result, Checks, Output };

    ReportTabs();

    TaskView &task() const { return *m_task; }
    ResultPane &result() const { return *m_result; }
    TryPane &tryPane() const { return *m_try; }
    void setCanTry(bool canTry);
    /// The code has changed since the test.
    void setOutdated(bool isOutdated);
    Tab currentTab() const;
    void showTab(Tab tab);

    /// Removes the last result, and lists these checks.
    void reset(const Assignment &assignment, const QList<ProgramCheck> &checks);
    void addResult(const CheckResult &result);
    void showTest(const HandlerTest &test, const QList<ExecutedStep> &survived);

Q_SIGNALS:
    void tabChanged();

protected:
    void changeEvent(QEvent *event) override;

private:
    QString outputText() const;
    void refresh();

    ElidedLabel *m_title;
    QList<ChipButton *> m_links; ///< Indexed by Tab.
    QStackedWidget *m_stack;
    TaskView *m_task;
    TryPane *m_try;
    ResultPane *m_result;
    CheckListView *m_checks;
    QPlainTextEdit *m_output;
    std::optional<HandlerTest> m_test;
    QList<ExecutedStep> m_survived;
    bool m_isOutdated = false;
};

} // namespace retrylab
