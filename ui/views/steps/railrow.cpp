#include "views/steps/railrow.h"

#include "views/steps/railview.h"

#include <QBoxLayout>

#include <utility>

namespace retrylab {

RailRow::RailRow(QWidget *parent) : QWidget(parent), m_rail(new RailView), m_relay(new RailView)
{
    m_relay->setObjectName(QStringLiteral("labRelayRail"));
    for (RailView *rail : {m_rail, m_relay}) {
        rail->setKillPointResults({}); // Leaves room for a marker at each end.
        rail->setAttribute(Qt::WA_TransparentForMouseEvents);
        rail->setFocusPolicy(Qt::NoFocus);
    }
    auto *row = new QBoxLayout(QBoxLayout::LeftToRight, this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(2);
    row->addWidget(m_rail, 7);
    row->addWidget(m_relay, 3);
}

void RailRow::setDesign(const Design &design)
{
    m_design = design;
    m_rail->setDesign(design);
    m_relay->setRelayOf(design);
    m_relay->setVisible(!design.relay.isEmpty());
    m_relay->setTitle(tr("Relay"));
}

/// The relay moves below the worker if the labels would not fit side by side.
void RailRow::arrange()
{
    constexpr int widthForBoth = 35; // In line heights.
    const bool isNarrow = width() < widthForBoth * fontMetrics().height();
    static_cast<QBoxLayout *>(layout())->setDirection(isNarrow || m_isStacked ? QBoxLayout::TopToBottom
                                                                              : QBoxLayout::LeftToRight);
}

void RailRow::setStacked(bool stacked)
{
    if (std::exchange(m_isStacked, stacked) != stacked)
        arrange();
}

void RailRow::resizeEvent(QResizeEvent *event)
{
    arrange();
    QWidget::resizeEvent(event);
}

QSize RailRow::minimumSizeHint() const
{
    return {m_rail->minimumSizeHint().width(), QWidget::minimumSizeHint().height()};
}

void RailRow::setKill(const Experiment &experiment)
{
    m_rail->setCutsPower(experiment.fault.cutsPower());
    m_relay->setCutsPower(experiment.fault.cutsPower());
    m_rail->setKillTarget(experiment.target(), experiment.fault.place.isAnywhere());
    m_relay->setKillTarget(experiment.target(), experiment.fault.place.isAnywhere());
    m_rail->setKillGap(experiment.fault.place.step(), experiment.fault.place.fileOp().has_value());
    m_relay->setKillGap(experiment.fault.place.relayStep());
}

void RailRow::setKillPointResults(const KillPointResults &fates)
{
    m_rail->setKillPointResults(fates.ofSteps());
    m_relay->setKillPointResults(fates.ofRelay());
}

} // namespace retrylab
