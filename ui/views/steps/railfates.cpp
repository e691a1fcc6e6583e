// Paints the outcome markers between the steps of a rail.
#include "views/steps/railpainting.h"
#include "widgets/printing.h"
#include "widgets/signpainting.h"
#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QPainter>

#include <cmath>

namespace retrylab {

void RailView::setKillPointResults(const QHash<int, Judgement> &fates)
{
    if (m_killPointResults == fates)
        return;
    const bool isFirst = !m_killPointResults;
    m_killPointResults = fates;
    if (isFirst)
        relayout();
    describe();
    update();
}

void RailView::setFatesCovered(bool covered)
{
    if (covered == m_covered)
        return;
    m_covered = covered;
    describe();
    update();
}

std::optional<Judgement> RailView::fateOf(int gap) const
{
    if (!m_killPointResults || m_covered || !m_killPointResults->contains(gap))
        return std::nullopt;
    return m_killPointResults->value(gap);
}

std::optional<int> RailView::signAt(const QPointF &at) const
{
    if (!m_killPointResults || m_other)
        return std::nullopt;
    const int gap = m_layout.gapAt(at.x());
    const QPointF off = at - m_layout.markerCentre(gap);
    const bool isOn = std::abs(off.x()) <= m_layout.em * 0.8 && std::abs(off.y()) <= m_layout.em * 0.75;
    return isOn ? std::optional(gap) : std::nullopt;
}

void RailView::pressWithFates(const QPointF &at)
{
    if (m_flag.rect(m_layout).contains(at)) {
        m_flag.grip = KillFlag::Grip::Held;
        return;
    }
    const auto sign = signAt(at);
    pick(m_layout.gapAt(at.x()));
    if (sign && fateOf(*sign))
        Q_EMIT resultPicked(*sign);
}

QString RailView::fateSentence(int gap) const
{
    const QString place = killPointLabel(m_design, gap);
    const auto fate = fateOf(gap);
    if (m_flag.cutsPower)
        return fate ? tr("Simulated power cut %1: %2 at worst.").arg(place, verdictWord(*fate))
                    : tr("Simulated power cut %1: not run yet.").arg(place);
    return fate ? tr("Killed %1: %2.").arg(place, verdictWord(*fate)) : tr("Killed %1: not run yet.").arg(place);
}

void RailView::paintFates(QPainter &p, const Colors &c) const
{
    const qreal r = m_layout.em * 0.56;
    for (int gap = 0; gap <= m_design.steps.size(); ++gap) {
        const QPointF at = m_layout.markerCentre(gap);
        if (const auto fate = fateOf(gap)) {
            paintVerdict(p, *fate, c, at, r, font());
            continue;
        }
        if (m_flag.isAnywhere) {
            paintCross(p, at, r * 0.45, roundPen(m_flag.isPending() ? c.warn : c.bad, r * 0.22), roundPen(c.base, r * 0.6));
            continue;
        }
        if (isBeingPrinted(*this) || (m_pointing && m_covered)) // Only the planned kill point matters to a class.
            continue;
        p.setPen(QPen(c.ghost, 1.2));
        p.setBrush(palette().color(QPalette::Window));
        p.drawRoundedRect(QRectF(at.x() - r * 1.2, at.y() - r, r * 2.4, r * 2), r, r);
        p.setPen(c.dim);
        p.setFont(font());
        p.drawText(QRectF(at.x() - r * 2, at.y() - r * 2, r * 4, r * 4), Qt::AlignCenter, QStringLiteral("?"));
    }
}

} // namespace retrylab
