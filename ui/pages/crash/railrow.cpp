#include "pages/crash/railrow.h"

#include "views/steps/railview.h"

#include <QBoxLayout>

#include <utility>

namespace retrylab {

RailRow::RailRow(QWidget *parent) : QWidget(parent), m_rail(new RailView), m_relay(new RailView)
{
    m_relay->setObjectName(QStringLiteral("labRelayRail"));
    for (RailView *rail : {m_rail, m_relay})
        rail->setKillPointResults({});
    m_rail->setAutocommitShown(false);
    m_relay->setAutocommitShown(false);
    auto *row = new QBoxLayout(QBoxLayout::LeftToRight, this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(2);
    row->addWidget(m_rail, 7);
    row->addWidget(m_relay, 3);
    connect(m_rail, &RailView::killGapPicked, this, &RailRow::killGapPicked);
    connect(m_relay, &RailView::killGapPicked, this, &RailRow::relayKillGapPicked);
    connect(m_rail, &RailView::resultPicked, this, &RailRow::resultPicked);
    connect(m_relay, &RailView::resultPicked, this, [this](int gap) { Q_EMIT resultPicked(m_design.killPointCount() + gap); });
    retranslate();
}

void RailRow::setDesign(const Design &design)
{
    m_design = design;
    m_rail->setDesign(design);
    m_relay->setRelayOf(design);
    m_relay->setVisible(!design.relay.isEmpty());
    retranslate();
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

void RailRow::setTitleShown(bool shown)
{
    m_hasTitle = shown;
    retranslate();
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

void RailRow::setRunFault(const std::optional<Fault> &fault)
{
    using RunFault = std::optional<KillFlag::RunFault>;
    m_rail->setRunFault(
        fault ? RunFault({fault->place.step(), fault->place.fileOp().has_value(), fault->cutsPower(), fault->place.isAnywhere()})
              : RunFault());
    m_relay->setRunFault(fault ? RunFault({fault->place.relayStep(), false, fault->cutsPower(), fault->place.isAnywhere()})
                               : RunFault());
}

void RailRow::setPending(bool pending)
{
    if (std::exchange(m_isPending, pending) != pending)
        retranslate();
}

void RailRow::setKillPointResults(const KillPointResults &fates)
{
    if (!fates.cases.isEmpty()) {
        m_rail->setCutsPower(fates.cases.constFirst().experiment.fault.cutsPower());
        m_relay->setCutsPower(fates.cases.constFirst().experiment.fault.cutsPower());
    }
    m_rail->setKillPointResults(fates.ofSteps());
    m_relay->setKillPointResults(fates.ofRelay());
}

void RailRow::setCovered(bool covered)
{
    m_rail->setFatesCovered(covered);
    m_relay->setFatesCovered(covered);
}

void RailRow::setMoment(const Moment &moment, int activeWorker, bool showsRelay)
{
    if (!moment.workers().isEmpty()) { // The term means something once there is a run to look at.
        m_rail->setAutocommitShown(true);
        m_relay->setAutocommitShown(true);
    }
    m_rail->setMoment(moment, activeWorker);
    m_relay->setMoment(showsRelay ? moment : Moment(moment.experiment()), activeWorker);
}

void RailRow::setPresenting(bool presenting)
{
    m_rail->setPointing(presenting);
    m_relay->setPointing(presenting);
}

void RailRow::retranslate()
{
    const QString title = (m_hasTitle || m_isPending) && !m_design.steps.isEmpty() ? m_design.title() : QString();
    m_rail->setTitle(m_isPending ? tr("Next run: %1").arg(title) : title);
    m_relay->setTitle(tr("Relay"));
}

} // namespace retrylab
