#pragma once

#include "handlers/checks/programreport.h"

#include <QSplitter>

class QPlainTextEdit;
class QTreeWidget;
class QTreeWidgetItem;

namespace retrylab {

/// The checks of a user's program with their results, above the details of the selected one. If the task has rules, the checks
/// are grouped under them, and only the first rule that has not passed is expanded.
class CheckListView : public QSplitter
{
    Q_OBJECT
public:
    explicit CheckListView(QWidget *parent = nullptr);

    /// Removes the results, and lists only these checks.
    void reset(const Assignment &assignment, const QList<ProgramCheck> &checks);
    /// The first failure is selected, because it is the one to fix.
    void addResult(const CheckResult &result);
    /// After an edit, no check is shown as passed.
    void setOutdated(bool isOutdated);

protected:
    void changeEvent(QEvent *event) override;

private:
    void refresh();
    void refreshRules();
    void expandCurrentRule();
    void showStatus(QTreeWidgetItem &item, const std::optional<CheckResult> &result) const;
    void showDetails();

    QTreeWidget *m_list;
    QPlainTextEdit *m_details;
    const Assignment *m_assignment = &handlerAssignment();
    QMap<ProgramCheck, QTreeWidgetItem *> m_items;
    qsizetype m_currentRule = -1;
    QMap<ProgramCheck, CheckResult> m_results;
    std::optional<ProgramCheck> m_firstFailure;
    bool m_isOutdated = false;
};

} // namespace retrylab
