#include "pages/lab/bars/reconcilebar.h"

#include "model/history/moment.h"
#include "model/history/reconciliation.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>

namespace retrylab {

ReconcileBar::ReconcileBar() : m_differences(new QLabel), m_reconcile(new QPushButton)
{
    m_reconcile->setObjectName(QStringLiteral("reconcile"));
    m_differences->setTextFormat(Qt::PlainText);
    m_differences->setWordWrap(true);
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins({});
    layout->addWidget(m_differences, 1);
    layout->addWidget(m_reconcile);
    connect(m_reconcile, &QPushButton::clicked, this, &ReconcileBar::reconcileRequested);
    hide();
}

void ReconcileBar::showMoment(const Moment &moment, bool canReconcile)
{
    setVisible(moment.wantsCharge());
    if (isHidden())
        return;
    QStringList lines;
    for (const Difference &difference : moment.hasEnded() ? reconciliationOf(moment) : QList<Difference>())
        lines << describe(difference);
    const bool isRunning = !moment.hasEnded() && !(moment.records().isEmpty() && moment.charges().isEmpty());
    const bool isOpen = isRunning ||
                        std::ranges::any_of(moment.records(), [](const Moment::Record &one) { return !one.row.result; });
    m_differences->setToolTip(lines.join(u'\n'));
    m_differences->setText(!lines.isEmpty() ? tr("mismatches: %1").arg(lines.size())
                           : isOpen         ? tr("not compared: request in progress")
                                            : tr("charges and records match"));
    updateColor();
    m_reconcile->setText(tr("Reconcile"));
    m_reconcile->setToolTip(
        tr("Compare the payment service’s charges with the records, refund unrecorded or duplicate charges, and create missing "
           "ones. Reconciliation is idempotent: repeating it changes nothing."));
    m_reconcile->setEnabled(canReconcile && !lines.isEmpty());
}

void ReconcileBar::setNarrow(bool narrow)
{
    static_cast<QBoxLayout *>(layout())->setDirection(narrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    setSizePolicy(narrow ? QSizePolicy::Ignored : QSizePolicy::Preferred, QSizePolicy::Preferred);
    // One line in a presentation, so that the tables above stay in place when the text changes.
    m_differences->setWordWrap(!narrow);
}

void ReconcileBar::setBlank(bool blank)
{
    for (QWidget *part : std::initializer_list<QWidget *>{m_differences, m_reconcile}) {
        QSizePolicy policy = part->sizePolicy();
        policy.setRetainSizeWhenHidden(true);
        part->setSizePolicy(policy);
        part->setHidden(blank);
    }
}

void ReconcileBar::updateColor()
{
    QPalette ink = palette();
    ink.setColor(QPalette::WindowText, m_differences->toolTip().isEmpty() ? colorsOf(ink).dim : colorsOf(ink).bad);
    m_differences->setPalette(ink);
}

void ReconcileBar::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::PaletteChange)
        updateColor();
    QWidget::changeEvent(event);
}

} // namespace retrylab
