#include "pages/coding/checklistview.h"

#include "handlers/checks/programstage.h"
#include "handlers/report/programtext.h"
#include "handlers/stages/stagetext.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHeaderView>
#include <QPlainTextEdit>
#include <QTreeWidget>

#include <utility>

namespace retrylab {

CheckListView::CheckListView(QWidget *parent)
    : QSplitter(Qt::Vertical, parent), m_list(new QTreeWidget), m_details(new QPlainTextEdit)
{
    m_list->setObjectName(QStringLiteral("programChecks"));
    m_list->setColumnCount(3);
    m_list->setTreePosition(1);
    m_list->setHeaderHidden(true);
    m_list->setAllColumnsShowFocus(true);
    m_list->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_details->setObjectName(QStringLiteral("programStory"));
    m_details->setReadOnly(true);
    m_details->setTabChangesFocus(true);
    addWidget(m_list);
    addWidget(m_details);
    setChildrenCollapsible(false);
    setSizes({300, 200});
    connect(m_list, &QTreeWidget::currentItemChanged, this, &CheckListView::showDetails);
    refresh();
}

void CheckListView::reset(const Assignment &assignment, const QList<ProgramCheck> &checks)
{
    m_items.clear();
    m_results.clear();
    m_list->clear();
    m_assignment = &assignment;
    m_list->setRootIsDecorated(!assignment.rules.isEmpty());
    for (const TaskRule &rule : assignment.rules) {
        auto *group = new QTreeWidgetItem(m_list);
        for (const ProgramCheck check : rule.checks)
            m_items[check] = new QTreeWidgetItem(group);
    }
    for (const ProgramCheck check : checks) {
        if (!m_items.contains(check))
            m_items[check] = new QTreeWidgetItem(m_list);
    }
    m_firstFailure.reset();
    m_currentRule = -1;
    expandCurrentRule();
    refresh();
}

void CheckListView::addResult(const CheckResult &result)
{
    m_results.insert(result.check, result);
    expandCurrentRule();
    if (result.status == CheckResult::Status::Failed && (!m_firstFailure || result.check < *m_firstFailure)) {
        m_firstFailure = result.check;
        m_list->setCurrentItem(m_items.value(result.check));
    }
    refresh();
}

/// Only when another rule becomes current, so that the student can expand the others.
void CheckListView::expandCurrentRule()
{
    const qsizetype current = firstOpenRule(*m_assignment, m_results.values());
    if (std::exchange(m_currentRule, current) == current || m_assignment->rules.isEmpty())
        return;
    m_list->setCurrentItem(m_list->topLevelItem(int(current)));
    for (int rule = 0; rule < m_assignment->rules.size(); ++rule)
        m_list->topLevelItem(rule)->setExpanded(rule == current);
}

void CheckListView::setOutdated(bool isOutdated)
{
    m_isOutdated = isOutdated;
    refresh();
}

void CheckListView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange)
        refresh();
    QSplitter::changeEvent(event);
}

void CheckListView::refresh()
{
    const Colors &colors = colorsOf(palette());
    for (auto entry = m_items.cbegin(); entry != m_items.cend(); ++entry) {
        const ProgramCheck check = entry.key();
        QTreeWidgetItem &item = *entry.value();
        showStatus(item, m_results.contains(check) ? std::optional(m_results.value(check)) : std::nullopt);
        item.setText(1, checkResultTitle(m_results.value(check, {check})));
        item.setText(2, programCheckId(check));
        item.setForeground(2, colors.dim);
    }
    refreshRules();
    m_list->setAccessibleName(tr("Checks"));
    m_details->setAccessibleName(tr("Details of the selected check"));
    m_details->setPlaceholderText(tr("Select a check to see its details."));
    showDetails();
}

void CheckListView::refreshRules()
{
    const Colors &colors = colorsOf(palette());
    for (int rule = 0; rule < m_assignment->rules.size(); ++rule) {
        QTreeWidgetItem &item = *m_list->topLevelItem(rule);
        CheckResult combined{.status = ruleStatus(m_results.values(), m_assignment->rules[rule])};
        for (const ProgramCheck check : m_assignment->rules[rule].checks)
            combined.warnings += combined.status == CheckResult::Status::Passed ? m_results.value(check).warnings
                                                                                : QList<ProgramWarning>();
        QFont font = m_list->font();
        font.setBold(rule == m_currentRule);
        showStatus(item, combined.status == CheckResult::Status::NotRun ? std::nullopt : std::optional(combined));
        item.setText(1, rulePosition(*m_assignment, rule));
        item.setFont(1, font);
        item.setForeground(1, rule > m_currentRule ? colors.dim : colors.text);
    }
}

void CheckListView::showStatus(QTreeWidgetItem &item, const std::optional<CheckResult> &result) const
{
    const Colors &colors = colorsOf(palette());
    const CheckResult shown = result.value_or(CheckResult());
    const bool isStalePass = m_isOutdated && shown.status == CheckResult::Status::Passed;
    item.setText(0, result && !isStalePass ? checkStatusText(shown) : QString());
    item.setForeground(0, !shown.warnings.isEmpty()                     ? colors.warn
                          : shown.status == CheckResult::Status::Passed ? colors.good
                          : shown.status == CheckResult::Status::Failed ? colors.bad
                                                                        : colors.dim);
    item.setData(1, Qt::AccessibleDescriptionRole, item.text(0));
}

void CheckListView::showDetails()
{
    QString text;
    for (const CheckResult &result : std::as_const(m_results)) {
        if (m_items.contains(result.check) && m_items.value(result.check) == m_list->currentItem())
            text = checkDetails(result).join(u'\n');
    }
    if (const int rule = m_list->indexOfTopLevelItem(m_list->currentItem()); rule >= 0 && !m_assignment->rules.isEmpty())
        text = stageText(m_assignment->stages().constFirst()).rules.value(rule).remove(u'`');
    if (text != m_details->toPlainText()) // Keep the scroll position while other results arrive.
        m_details->setPlainText(text);
}

} // namespace retrylab
