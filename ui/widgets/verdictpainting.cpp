#include "widgets/verdictpainting.h"

#include "widgets/theme.h"

#include <QPainter>

namespace retrylab {

std::pair<QColor, QColor> verdictColors(const Judgement &verdict, const Colors &c)
{
    switch (verdictTone(verdict)) {
    case VerdictTone::Good: return {c.good, c.goodFill};
    case VerdictTone::Neutral: return {c.dim, c.base};
    case VerdictTone::Warning: return {c.warn, c.warnFill};
    case VerdictTone::Bad: break;
    }
    return {c.bad, c.badFill};
}

void paintVerdict(QPainter &painter, const Judgement &verdict, const Colors &colors, const QPointF &at, qreal r, QFont font)
{
    const auto [ink, paper] = verdictColors(verdict, colors);
    painter.setPen(QPen(ink, 1.4));
    painter.setBrush(paper);
    font.setBold(true);
    const QString sign = verdictSign(verdict);
    const qreal width = sign.size() > 2 ? QFontMetricsF(font).horizontalAdvance(sign) + r * 0.5 : r * 2.7;
    const QRectF box(at.x() - width / 2, at.y() - r * 1.2, width, r * 2.4);
    painter.drawRoundedRect(box, 4, 4);
    painter.setFont(font);
    painter.drawText(box, Qt::AlignCenter, sign);
}

} // namespace retrylab
