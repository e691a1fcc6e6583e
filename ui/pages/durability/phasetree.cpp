#include "pages/durability/phasetree.h"

#include "model/history/moment.h"
#include "model/history/safety.h"
#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QEvent>
#include <QHeaderView>
#include <QPainter>
#include <QTreeWidgetItemIterator>

#include <algorithm>

namespace retrylab {

namespace {
enum PhaseColumn { OperationColumn, StepColumn, VerdictColumn };
}

PhaseTree::PhaseTree(CommitModel &model, QWidget *parent) : QTreeWidget(parent), m_model(model)
{
    setObjectName(QStringLiteral("phases"));
    setColumnCount(3);
    setAllColumnsShowFocus(true);
    setTextElideMode(Qt::ElideRight);
    header()->setSectionsMovable(false);
    header()->setSectionResizeMode(QHeaderView::Fixed);
    connect(&model, &CommitModel::phasesChanged, this, &PhaseTree::rebuild);
    connect(&model, &CommitModel::runAdded, this, &PhaseTree::updateTexts);
    connect(this, &QTreeWidget::currentItemChanged, this, [this] {
        viewport()->update();
        Q_EMIT cutSelected();
    });
    connect(this, &QTreeWidget::itemExpanded, this, &PhaseTree::fitColumns);
    connect(this, &QTreeWidget::itemCollapsed, this, &PhaseTree::fitColumns);
    connect(this, &QTreeWidget::itemExpanded, this, [this](const QTreeWidgetItem *phase) {
        if (m_model.phases().isEmpty())
            return;
        QList<CommitModel::CutPoint> cuts;
        for (int i = 0; i < phase->childCount(); ++i)
            cuts << cutOf(*phase->child(i));
        m_model.request(cuts);
    });
    updateTexts();
}

CommitModel::CutPoint PhaseTree::cutOf(const QTreeWidgetItem &item) const
{
    const QPoint place = item.data(OperationColumn, Qt::UserRole).toPoint();
    return {place.x(), place.y()};
}

std::optional<CommitModel::CutPoint> PhaseTree::selectedCut() const
{
    return currentItem() && !m_model.phases().isEmpty() ? std::optional(cutOf(*currentItem())) : std::nullopt;
}

void PhaseTree::rebuild()
{
    const auto makeItem = [](CommitModel::CutPoint cut) {
        auto *item = new QTreeWidgetItem;
        item->setData(OperationColumn, Qt::UserRole, QPoint(cut.step, cut.op));
        return item;
    };
    setCurrentItem(nullptr);
    clear();
    for (const CommitPhase &phase : m_model.phases()) {
        QTreeWidgetItem *item = makeItem(m_model.cutAfter(phase, phase.ops.size()));
        for (qsizetype count = 1; count <= phase.ops.size(); ++count)
            item->addChild(makeItem(m_model.cutAfter(phase, count)));
        addTopLevelItem(item);
    }
    addTopLevelItem(makeItem(m_model.cutAfterReply()));
    updateTexts();
    setCurrentItem(topLevelItem(topLevelItemCount() - 1));
}

void PhaseTree::updateTexts()
{
    setHeaderLabels({tr("What SQLite does"), tr("Step"), tr("If cut here")});
    headerItem()->setToolTip(VerdictColumn, tr("If the power is cut just after it"));
    setAccessibleName(tr("The phases of the commit"));
    setWhatsThis(tr("Select a row to cut the power just after it. Expand a row to see its file operations and their offsets."));
    const QList<CommitPhase> &phases = m_model.phases();
    if (topLevelItemCount() != phases.size() + 1)
        return fitColumns();
    QFont bold = font();
    bold.setBold(true);
    for (int row = 0; row < phases.size(); ++row) {
        QTreeWidgetItem *item = topLevelItem(row);
        item->setText(OperationColumn, phases[row].text());
        item->setFont(OperationColumn, phases[row].ops.constLast().isSync() ? bold : font());
        item->setText(StepColumn, stepLine(m_model.design().steps[phases[row].step]));
        for (int op = 0; op < item->childCount(); ++op)
            item->child(op)->setText(OperationColumn, fileOpLabel(phases[row].ops[op]));
    }
    topLevelItem(int(phases.size()))->setText(OperationColumn, tr("the client receives the reply"));
    for (QTreeWidgetItemIterator it(this); *it; ++it) {
        QTreeWidgetItem &item = **it;
        const Recording *run = m_model.runAt(cutOf(item));
        const Moment end = run ? endOf(*run) : Moment();
        QStringList verdicts;
        for (const CutOutcome &outcome : cutOutcomesOf(end)) {
            verdicts << verdictLabel(outcome.result.judgement().value_or(Verdict::Nothing));
        }
        verdicts.removeDuplicates();
        const QString text = !run ? QStringLiteral("…") : verdicts.join(QStringLiteral(",  "));
        item.setText(VerdictColumn, end.cut()->isSampled ? tr("%1 (sampled)").arg(text) : text);
        item.setToolTip(OperationColumn, item.text(OperationColumn));
        item.setToolTip(VerdictColumn, item.text(VerdictColumn));
        item.setForeground(VerdictColumn, verdictColors(judgementOf(end), colorsOf(palette())).first);
    }
    fitRows();
    fitColumns();
}

/// The phases share the height of the panel, within limits.
void PhaseTree::fitRows()
{
    const int em = fontMetrics().height();
    const int phaseHeight = std::clamp(viewport()->height() / (topLevelItemCount() + 1), 2 * em, 4 * em);
    for (QTreeWidgetItemIterator it(this); *it; ++it) {
        const int width = fontMetrics().horizontalAdvance((*it)->text(VerdictColumn)) + em / 2;
        (*it)->setSizeHint(VerdictColumn, {width, (*it)->parent() ? 3 * em / 2 : phaseHeight});
    }
}

/// The verdicts matter most. Without room for everything, the steps are hidden, and then the operations are elided.
void PhaseTree::fitColumns()
{
    const auto wanted = [this](int column) {
        return std::max(sizeHintForColumn(column), header()->sectionSizeHint(column)) + fontMetrics().height() / 2;
    };
    setColumnHidden(StepColumn, false); // A hidden column has no size hint.
    const int room = viewport()->width(), operations = wanted(OperationColumn), steps = wanted(StepColumn);
    const int verdicts = std::min(wanted(VerdictColumn), room / 2);
    setColumnWidth(OperationColumn, std::min(operations, room - verdicts));
    setColumnWidth(StepColumn, steps);
    setColumnWidth(VerdictColumn, verdicts);
    setColumnHidden(StepColumn, operations + steps + verdicts > room);
}

void PhaseTree::resizeEvent(QResizeEvent *event)
{
    QTreeWidget::resizeEvent(event);
    fitRows();
    fitColumns();
}

/// A dashed line below the selected row marks the cut.
void PhaseTree::drawRow(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    QTreeWidget::drawRow(painter, option, index);
    if (itemFromIndex(index) != currentItem())
        return;
    painter->save();
    painter->setPen(QPen(colorsOf(palette()).bad, 3, Qt::DashLine, Qt::FlatCap));
    painter->drawLine(0, option.rect.bottom() - 1, viewport()->width(), option.rect.bottom() - 1);
    painter->restore();
}

void PhaseTree::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        updateTexts();
    QTreeWidget::changeEvent(event);
}

} // namespace retrylab
