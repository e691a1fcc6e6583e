#include "pages/coding/checklistview.h"

#include "handlers/report/programtext.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHeaderView>
#include <QPlainTextEdit>
#include <QTreeWidget>

namespace retrylab {

CheckListView::CheckListView(QWidget *parent)
    : QSplitter(Qt::Vertical, parent), m_list(new QTreeWidget), m_details(new QPlainTextEdit)
{
    m_list->setObjectName(QStringLiteral("programChecks"));
    m_list->setColumnCount(3);
    m_list->setRootIsDecorated(false);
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

void CheckListView::reset(const QList<ProgramCheck> &checks)
{
    m_list->clear();
    m_checks = checks;
    for (qsizetype row = 0; row < checks.size(); ++row)
        m_list->addTopLevelItem(new QTreeWidgetItem);
    m_results.clear();
    m_firstFailure.reset();
    refresh();
}

void CheckListView::addResult(const CheckResult &result)
{
    m_results.insert(result.check, result);
    if (result.status == CheckResult::Status::Failed && (!m_firstFailure || result.check < *m_firstFailure)) {
        m_firstFailure = result.check;
        m_list->setCurrentItem(m_list->topLevelItem(int(m_checks.indexOf(result.check))));
    }
    refresh();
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
    for (int row = 0; row < m_checks.size(); ++row) {
        const ProgramCheck check = m_checks[row];
        QTreeWidgetItem *item = m_list->topLevelItem(row);
        const CheckResult::Status status = m_results.value(check).status;
        const bool isStalePass = m_isOutdated && status == CheckResult::Status::Passed;
        item->setText(0, m_results.contains(check) && !isStalePass ? checkStatusText(status) : QString());
        item->setForeground(0, status == CheckResult::Status::Passed   ? colors.good
                               : status == CheckResult::Status::Failed ? colors.bad
                                                                       : colors.dim);
        item->setText(1, checkResultTitle(m_results.value(check, {check})));
        item->setText(2, programCheckId(check));
        item->setForeground(2, colors.dim);
        item->setData(1, Qt::AccessibleDescriptionRole, item->text(0));
    }
    m_list->setAccessibleName(tr("Checks"));
    m_details->setAccessibleName(tr("Details of the selected check"));
    m_details->setPlaceholderText(tr("Select a check to see its details."));
    showDetails();
}

void CheckListView::showDetails()
{
    const int row = m_list->indexOfTopLevelItem(m_list->currentItem());
    const auto result = row < 0 ? m_results.cend() : m_results.constFind(m_checks.value(row));
    const QString text = result == m_results.cend() ? QString() : checkDetails(*result).join(u'\n');
    if (text != m_details->toPlainText()) // Keep the scroll position while other results arrive.
        m_details->setPlainText(text);
}

} // namespace retrylab
