#include "rail/killflag.h"

#include "rail/railview.h"
#include "widgets/scaledfont.h"
#include "widgets/theme.h"

#include <QFontMetricsF>
#include <QPainter>

#include <algorithm>

namespace retrylab {

namespace {
QFont flagFont(const RailLayout &layout, bool isSelected)
{
    QFont font = scaledFont(layout.font, 0.92);
    font.setBold(isSelected);
    return font;
}
} // namespace

QString KillFlag::text(bool isSelected) const
{
    if (cutsPower)
        return isSelected && isInside ? RailView::tr("✕ cut inside") : RailView::tr("✕ power cut");
    return isSelected && isInside ? RailView::tr("✕ kill inside") : RailView::tr("✕ kill here");
}

QRectF KillFlag::rectAt(const RailLayout &layout, int at, bool isSelected) const
{
    const qreal width = QFontMetricsF(flagFont(layout, isSelected)).horizontalAdvance(text(isSelected)) + layout.em * 1.1;
    const qreal left = layout.killX(at, isSelected && isInside) - width / 2;
    return {std::clamp(left, 2.0, std::max(2.0, layout.width - 2.0 - width)), 2, width, layout.pill - 3};
}

bool KillFlag::isOnCross(const RailLayout &layout, const QPointF &at) const
{
    const QRectF flag = rect(layout);
    return flag.contains(at) && at.x() < flag.left() + layout.em * 1.6;
}

void KillFlag::paint(QPainter &painter, const RailLayout &layout, const QPalette &palette) const
{
    const Colors &colors = colorsOf(palette);
    const auto paintAt = [&](int at, bool isSelected) {
        const qreal x = layout.killX(at, isSelected && isInside);
        const QColor ink = isSelected ? colors.bad : colors.ghost;
        QPen pen(ink, isSelected ? 2.2 : 1.4, Qt::CustomDashLine);
        pen.setDashPattern({3, 2});
        painter.setPen(pen);
        painter.drawLine(QPointF(x, layout.pill - 2), QPointF(x, layout.boxBottom + layout.em * 0.15));
        painter.setFont(flagFont(layout, isSelected));
        const QRectF pill = rectAt(layout, at, isSelected);
        painter.setPen(isSelected ? QPen(Qt::NoPen) : QPen(ink, 1.2));
        painter.setBrush(isSelected ? colors.bad : palette.color(QPalette::Window));
        painter.drawRoundedRect(pill, pill.height() / 2, pill.height() / 2);
        painter.setPen(isSelected ? colors.base : ink);
        painter.drawText(pill, Qt::AlignCenter, text(isSelected));
    };
    if (hovered && (hovered != gap || isInside))
        paintAt(*hovered, false);
    if (gap)
        paintAt(*gap, true);
}

} // namespace retrylab
