// Paints the outcome markers between the steps of a rail, and the kill point flag.
#include "rail/railpainting.h"
#include "widgets/scaledfont.h"
#include "widgets/theme.h"
#include "widgets/verdictpainting.h"

#include <QFontMetricsF>
#include <QPainter>

#include <algorithm>

namespace retrylab {

void RailView::setKillPointResults(const QHash<int, Verdict> &fates)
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

std::optional<Verdict> RailView::fateOf(int gap) const
{
    if (!m_killPointResults || m_covered || !m_killPointResults->contains(gap))
        return std::nullopt;
    return m_killPointResults->value(gap);
}

QPointF RailView::signCentre(int gap) const
{
    const qreal half = m_layout.em * 0.8;
    return {std::clamp(m_layout.gapX(gap), half, width() - half), m_layout.line};
}

std::optional<int> RailView::signAt(const QPointF &at) const
{
    if (!m_killPointResults || m_other)
        return std::nullopt;
    const int gap = gapAt(at.x());
    const QPointF off = at - signCentre(gap);
    const bool isOn = std::abs(off.x()) <= m_layout.em * 0.8 && std::abs(off.y()) <= m_layout.em * 0.75;
    return isOn ? std::optional(gap) : std::nullopt;
}

QString RailView::flagText(bool chosen) const
{
    return chosen && m_inside ? tr("✕ kill inside") : tr("✕ kill here");
}

QRectF RailView::flagRect(int gap, bool chosen) const
{
    QFont letters = scaledFont(font(), 0.92);
    letters.setBold(chosen);
    const qreal wide = QFontMetricsF(letters).horizontalAdvance(flagText(chosen)) + m_layout.em * 1.1;
    const qreal left = killX(gap, chosen && m_inside) - wide / 2;
    return {std::clamp(left, 2.0, std::max(2.0, width() - 2.0 - wide)), 2, wide, m_layout.pill - 3};
}

bool RailView::isOnCross(const QPointF &at) const
{
    if (!m_gap)
        return false;
    const QRectF flag = flagRect(*m_gap, true);
    return flag.contains(at) && at.x() < flag.left() + m_layout.em * 1.6;
}

void RailView::pressWithFates(const QPointF &at)
{
    if (m_gap && flagRect(*m_gap, true).contains(at)) {
        m_flag = Flag::Held;
        return;
    }
    const auto sign = signAt(at);
    pick(gapAt(at.x()));
    if (sign && fateOf(*sign))
        Q_EMIT resultPicked(*sign);
}

QString RailView::fateSentence(int gap) const
{
    const QString place = killPointLabel(m_design, gap);
    const auto fate = fateOf(gap);
    return fate ? tr("Killed %1: %2.").arg(place, verdictWord(*fate)) : tr("Killed %1: not run yet.").arg(place);
}

void RailView::paintFates(QPainter &p, const Colors &c) const
{
    const qreal r = m_layout.em * 0.56;
    for (int gap = 0; gap <= m_design.steps.size(); ++gap) {
        const QPointF at = signCentre(gap);
        if (const auto fate = fateOf(gap)) {
            paintVerdict(p, *fate, c, at, r, font());
            continue;
        }
        p.setPen(QPen(c.ghost, 1.2));
        p.setBrush(palette().color(QPalette::Window));
        p.drawRoundedRect(QRectF(at.x() - r * 1.2, at.y() - r, r * 2.4, r * 2), r, r);
        p.setPen(c.dim);
        p.setFont(font());
        p.drawText(QRectF(at.x() - r * 2, at.y() - r * 2, r * 4, r * 4), Qt::AlignCenter, QStringLiteral("?"));
    }
}

} // namespace retrylab
