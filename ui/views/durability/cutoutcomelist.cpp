#include "views/durability/cutoutcomelist.h"

#include "narration/powercuttext.h"
#include "widgets/reservedplace.h"
#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QEvent>
#include <QLabel>
#include <QListWidget>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace retrylab {

CutOutcomeList::CutOutcomeList(QWidget *parent) : QWidget(parent), m_title(new QLabel), m_list(new QListWidget)
{
    QFont bold = m_title->font();
    bold.setBold(true);
    m_title->setFont(bold);
    m_title->setWordWrap(true);
    m_list->setObjectName(QStringLiteral("cutOutcomes"));
    m_list->setSelectionMode(QAbstractItemView::NoSelection); // The verdict colours stay visible.
    m_list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_list->setCursor(Qt::PointingHandCursor);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(3);
    layout->addWidget(m_title);
    layout->addWidget(m_list);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    for (const auto signal : {&QListWidget::itemClicked, &QListWidget::itemActivated})
        connect(m_list, signal, this, [this](const QListWidgetItem *item) { pick(m_list->row(item)); });
    hide();
}

void CutOutcomeList::pick(int row)
{
    if (row == m_report.shown)
        return;
    m_isSwitching = true;
    m_report.shown = row;
    fill();
    Q_EMIT picked(row);
}

void CutOutcomeList::setMoment(const Moment &moment)
{
    if (m_isSwitching && !moment.hasEnded() && !moment.error() && moment.experiment().cutOutcome == m_report.shown)
        return;
    m_isSwitching = false;
    m_hasSeveralRequests = moment.experiment().sendsOrders() || moment.experiment().requestsEach > 1;
    PowerCutReport report = *moment.cut();
    report.outcomes = cutOutcomesOf(moment);
    setVisible(!report.outcomes.isEmpty());
    m_cutsPower = moment.experiment().fault.cutsPower() || moment.experiment().cutAfterRequests > 0;
    reservePlace(*this, m_isSteady && m_cutsPower);
    m_isQueue = moment.experiment().design.isQueue();
    const bool wasExtended = std::exchange(m_isRunExtended, moment.cutResults().isRunExtended());
    const bool hasSameCauses = std::ranges::equal(m_report.outcomes, report.outcomes, {}, &CutOutcome::causes,
                                                  &CutOutcome::causes);
    if (std::exchange(m_report, report) != report || wasExtended != m_isRunExtended || !hasSameCauses)
        fill();
}

void CutOutcomeList::setSteady(bool steady)
{
    if (std::exchange(m_isSteady, steady) == steady)
        return;
    reservePlace(*this, steady && m_cutsPower);
    m_list->setWordWrap(steady);
    m_title->setWordWrap(!steady);
    m_title->setSizePolicy(steady ? QSizePolicy::Ignored : QSizePolicy::Preferred, QSizePolicy::Preferred);
    fill();
}

/// Adds as many row counts as are needed to tell the outcomes apart.
QStringList CutOutcomeList::distinctLabels() const
{
    QStringList plain, withJobs, withRecords;
    for (const CutOutcome &outcome : m_report.outcomes) {
        const QString label = cutOutcomeLabel(outcome, m_isQueue);
        const auto &left = outcome.result.afterKill;
        plain << label;
        withJobs << (left ? label + u' ' + tr("(jobs at restart: %L1)").arg(left->jobs) : label);
        withRecords << (left ? label + u' ' + tr("(at restart: jobs %L1, records %L2)").arg(left->jobs).arg(left->records)
                             : label);
    }
    const auto areDistinct = [](QStringList labels) { return labels.removeDuplicates() == 0; };
    return !m_hasSeveralRequests && areDistinct(plain) ? plain : areDistinct(withJobs) ? withJobs : withRecords;
}

void CutOutcomeList::fill()
{
    constexpr int maxVisibleRows = 5, steadyRows = 3;
    const int count = int(m_report.outcomes.size()), rowHeight = fontMetrics().height() + 6;
    while (m_list->count() > count)
        delete m_list->item(m_list->count() - 1);
    const QStringList labels = distinctLabels();
    const bool hasCounts = std::ranges::any_of(labels, [](const QString &label) { return label.endsWith(u')'); });
    m_list->setTextElideMode(hasCounts ? Qt::ElideMiddle : Qt::ElideRight); // The counts stay visible.
    for (int row = 0; row < count; ++row) {
        if (row == m_list->count())
            m_list->addItem(QString());
        const CutOutcome &outcome = m_report.outcomes[row];
        const bool isShown = row == m_report.shown;
        const auto [ink, paper] = verdictColors(
            m_isRunExtended ? Judgement() : outcome.result.judgement().value_or(Verdict::Nothing), colorsOf(palette()));
        const QString &label = labels[row];
        const QString detail = cutOutcomeDetail(outcome);
        QListWidgetItem *item = m_list->item(row);
        item->setText((isShown ? QStringLiteral("● ") : QStringLiteral("○ ")) + label);
        item->setToolTip(label + u'\n' + detail + (isShown ? QString() : u'\n' + tr("Click to run this outcome.")));
        item->setData(Qt::AccessibleTextRole, (isShown ? tr("%1 (shown)").arg(label) : label) + QStringLiteral(". ") + detail);
        item->setForeground(ink);
        item->setBackground(isShown ? QBrush(paper) : QBrush());
        item->setSizeHint(m_isSteady ? QSize() : QSize(0, rowHeight));
    }
    m_list->setCurrentRow(m_report.shown);
    m_list->setFixedHeight((m_isSteady ? steadyRows : std::min(count, maxVisibleRows)) * rowHeight + 2 * m_list->frameWidth());
    m_title->setMaximumHeight(m_isSteady ? rowHeight : QWIDGETSIZE_MAX);
    m_title->setMinimumHeight(m_isSteady ? rowHeight : 0);
    m_title->setText(count > 0 ? cutOutcomesTitle(m_report, m_isRunExtended) : QString());
    m_title->setToolTip(count > 0 ? cutCoverageText(m_report) : QString());
    m_list->setAccessibleName(m_title->text());
    m_list->setWhatsThis(m_title->toolTip());
}

void CutOutcomeList::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange)
        fill();
    QWidget::changeEvent(event);
}

} // namespace retrylab
