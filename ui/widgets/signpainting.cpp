#include "widgets/signpainting.h"

#include <QPainter>

namespace retrylab {

QPen roundPen(const QColor &ink, qreal width, Qt::PenStyle style)
{
    return QPen(ink, width, style, Qt::RoundCap, Qt::RoundJoin);
}

void paintTick(QPainter &p, const QPointF &at, qreal radius)
{
    p.drawPolyline(
        QPolygonF{at + QPointF(-0.45, 0.02) * radius, at + QPointF(-0.12, 0.36) * radius, at + QPointF(0.46, -0.34) * radius});
}

void paintCross(QPainter &p, const QPointF &at, qreal radius)
{
    const QPointF a(radius, radius), b(radius, -radius);
    p.drawLine(at - a, at + a);
    p.drawLine(at - b, at + b);
}

} // namespace retrylab
