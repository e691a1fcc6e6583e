#pragma once

#include <QPen>

class QPainter;
class QPointF;

namespace retrylab {

/// The pen for all icons.
QPen roundPen(const QColor &ink, qreal width, Qt::PenStyle style = Qt::SolidLine);
/// Draws a tick with the painter's current pen.
void paintTick(QPainter &painter, const QPointF &centre, qreal radius);
void paintCross(QPainter &painter, const QPointF &centre, qreal radius);

} // namespace retrylab
