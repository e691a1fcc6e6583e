#pragma once

#include "model/design/verdict.h"

#include <QColor>
#include <QFont>

#include <utility>

class QPainter;
class QPointF;

namespace retrylab {

struct Colors;

/// The foreground and background colours of a verdict.
std::pair<QColor, QColor> verdictColors(const Judgement &verdict, const Colors &colors);
/// Draws the verdict's icon in a small box, 2 r high, for a list.
void paintVerdict(QPainter &painter, const Judgement &verdict, const Colors &colors, const QPointF &at, qreal r, QFont font);

} // namespace retrylab
