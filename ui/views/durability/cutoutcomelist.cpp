#include "views/durability/cutoutcomelist.h"

#include "narration/powercuttext.h"
#include "widgets/reservedplace.h"
#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QEvent>
#include <QListWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {
constexpr int kChoicePadding = 8; // In pixels.
}

CutOutcomeList::CutOutcomeList(QWidget *parent) : QWidget(parent), m_list(new QListWidget)
{
    m_list->setObjectName(QStringLiteral("cutOutcomes"));
    m_list->setSelectionMode(QAbstractItemView::NoSelection); // The verdict colours stay visible.
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setFlow(QListView::LeftToRight);
    m_list->setWrapping(true);
    m_list->setResizeMode(QListView::Adjust);
    m_list->setFrameShape(QFrame::NoFrame);
    m_list->setCursor(Qt::PointingHandCursor);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(m_list);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    for (const auto signal : {&QListWidget::itemClicked, &QListWidget::itemActivated})
        connect(m_list, signal, this, [this](const QListWidgetItem *item) { pick(m_list->row(item)); });
    hide();
    fill();
}

void CutOutcomeList::pick(int row)
{
    if (row == m_report.shown)
        return;
    m_picked = row;
    Q_EMIT picked(row);
}

void CutOutcomeList::setMoment(const Moment &moment)
{
    if (m_picked == moment.experiment().cutOutcome && !moment.hasEnded() && !moment.error()) {
        if (std::exchange(m_report.shown, *m_picked) != *m_picked)
            fill();
        return;
    }
    if (m_picked == m_report.shown || !moment.hasEnded()) // Otherwise its run has yet to start.
        m_picked.reset();
    m_hasSeveralRequests = moment.experiment().sendsOrders() || moment.experiment().requestsEach > 1;
    PowerCutReport report = *moment.cut();
    report.outcomes = cutOutcomesOf(moment);
    setVisible(report.outcomes.size() > 1 && !moment.cutResults().isRunExtended());
    m_cutsPower = moment.experiment().fault.cutsPower() || moment.experiment().cutAfterRequests > 0;
    reservePlace(*this, m_isSteady && m_cutsPower);
    if (std::exchange(m_report, report) != report)
        fill();
}

void CutOutcomeList::setSteady(bool steady)
{
    if (std::exchange(m_isSteady, steady) == steady)
        return;
    reservePlace(*this, steady && m_cutsPower);
    fill();
}

/// Adds as many row counts as are needed to tell the outcomes apart.
QStringList CutOutcomeList::distinctLabels() const
{
    QStringList plain, withJobs, withRecords;
    for (const CutOutcome &outcome : m_report.outcomes) {
        const QString label = cutOutcomeLabel(outcome);
        const auto &left = outcome.result.afterKill;
        plain << label;
        withJobs << (left ? tr("%1, jobs at restart: %L2").arg(label).arg(left->jobs) : label);
        withRecords << (left ? tr("%1, at restart: jobs %L2, records %L3").arg(label).arg(left->jobs).arg(left->records) : label);
    }
    const auto areDistinct = [](QStringList labels) { return labels.removeDuplicates() == 0; };
    return !m_hasSeveralRequests && areDistinct(plain) ? plain : areDistinct(withJobs) ? withJobs : withRecords;
}

void CutOutcomeList::fill()
{
    const int count = int(m_report.outcomes.size());
    while (m_list->count() > count)
        delete m_list->item(m_list->count() - 1);
    const QStringList labels = distinctLabels();
    m_list->setTextElideMode(Qt::ElideMiddle); // The verdict and the counts stay visible.
    for (int row = 0; row < count; ++row) {
        if (row == m_list->count())
            m_list->addItem(QString());
        const CutOutcome &outcome = m_report.outcomes[row];
        const bool isShown = row == m_report.shown;
        const auto [ink, paper] = verdictColors(outcome.result.judgement().value_or(Verdict::Nothing), colorsOf(palette()));
        const QString &label = labels[row];
        const QString detail = cutOutcomeDetail(outcome);
        QListWidgetItem *item = m_list->item(row);
        item->setText((isShown ? QStringLiteral("● ") : QStringLiteral("○ ")) + label);
        item->setToolTip(cutEffectSentence(outcome.effect) + u'\n' + detail +
                         (isShown ? QString() : u'\n' + tr("Click to run this outcome.")));
        item->setData(Qt::AccessibleTextRole, (isShown ? tr("%1 (shown)").arg(label) : label) + QStringLiteral(". ") + detail);
        item->setForeground(ink);
        item->setBackground(isShown ? QBrush(paper) : QBrush());
    }
    m_list->setCurrentRow(m_report.shown);
    m_list->setAccessibleName(tr("Possible outcomes of the power cut"));
    m_list->setWhatsThis(cutCoverageText(m_report));
    fitHeight();
}

/// The row wraps where it does not fit, and scrolls from the third line.
void CutOutcomeList::fitHeight()
{
    constexpr int maxLines = 2;
    const int rowHeight = fontMetrics().height() + kChoicePadding;
    int lines = 1, used = 0;
    for (int row = 0; row < m_list->count(); ++row) {
        const int needed = std::min(fontMetrics().horizontalAdvance(m_list->item(row)->text()) + 2 * kChoicePadding, width() - 1);
        m_list->item(row)->setSizeHint({needed, rowHeight});
        used += needed;
        if (used >= width()) {
            ++lines;
            used = needed;
        }
    }
    m_list->setFixedHeight((m_isSteady ? maxLines : std::min(lines, maxLines)) * rowHeight);
}

void CutOutcomeList::resizeEvent(QResizeEvent *)
{
    fitHeight();
}

void CutOutcomeList::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        fill();
    QWidget::changeEvent(event);
}

} // namespace retrylab
