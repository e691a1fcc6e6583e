#include "views/steps/killflag.h"

#include "narration/scoretext.h"
#include "views/steps/railview.h"
#include "widgets/theme.h"

#include <QFontMetricsF>
#include <QPainter>

#include <algorithm>

namespace retrylab {

namespace {
QFont flagFont(const RailLayout &layout, bool isSelected)
{
    QFont font = layout.font;
    font.setBold(isSelected);
    return font;
}

QRectF flagRect(const RailLayout &layout, qreal x, const QString &text, bool isBold)
{
    const qreal width = QFontMetricsF(flagFont(layout, isBold)).horizontalAdvance(text) + layout.em * 1.1;
    return {std::clamp(x - width / 2, 2.0, std::max(2.0, layout.width - 2.0 - width)), 2, width, layout.pill - 3};
}
} // namespace

QString KillFlag::text(bool isSelected) const
{
    const bool isShare = target.kind == FaultTarget::Kind::Share, isOne = target.kind == FaultTarget::Kind::OneRequest;
    if (cutsPower && isShare)
        return RailView::tr("✕ one power cut (%1)").arg(shareText(target.perMillion));
    if (isSelected && isAnywhere && !isOne) {
        return cutsPower ? RailView::tr("✕ power cut anywhere")
               : isShare ? RailView::tr("✕ kill %1, anywhere").arg(shareText(target.perMillion))
                         : RailView::tr("✕ kill anywhere");
    }
    if (isOne)
        return (cutsPower ? RailView::tr("✕ power cut at request %1") : RailView::tr("✕ kill request %1")).arg(target.request);
    if (isShare)
        return RailView::tr("✕ kill %1 here").arg(shareText(target.perMillion));
    if (cutsPower)
        return isSelected && isInside ? RailView::tr("✕ cut inside") : RailView::tr("✕ power cut");
    return isSelected && isInside ? RailView::tr("✕ kill inside") : RailView::tr("✕ kill here");
}

QRectF KillFlag::rect(const RailLayout &layout) const
{
    if (gap || !isAnywhere || isOfRelay)
        return gap ? rectAt(layout, *gap, true) : QRectF();
    return flagRect(layout, layout.width, text(true), true);
}

QRectF KillFlag::rectAt(const RailLayout &layout, int at, bool isSelected) const
{
    return flagRect(layout, layout.killX(at, isSelected && isInside), text(isSelected), isSelected);
}

void KillFlag::paint(QPainter &painter, const RailLayout &layout, const QPalette &palette) const
{
    const Colors &colors = colorsOf(palette);
    enum class Look { Preview, Solid };
    const auto paintFlag = [&](std::optional<qreal> x, const QRectF &pill, const QString &label, Look look) {
        const QColor ink = look == Look::Solid ? colors.bad : colors.ghost;
        QPen pen(ink, look == Look::Solid ? 2.2 : 1.4, Qt::CustomDashLine);
        pen.setDashPattern({3, 2});
        painter.setPen(pen);
        if (x)
            painter.drawLine(QPointF(*x, layout.pill - 2), QPointF(*x, layout.boxBottom + layout.em * 0.15));
        painter.setFont(flagFont(layout, look != Look::Preview));
        painter.setPen(look == Look::Solid ? QPen(Qt::NoPen) : QPen(ink, 1.2));
        painter.setBrush(look == Look::Solid ? ink : palette.color(QPalette::Window));
        painter.drawRoundedRect(pill, pill.height() / 2, pill.height() / 2);
        painter.setPen(look == Look::Solid ? colors.base : ink);
        painter.drawText(pill, Qt::AlignCenter, label);
    };
    if (hovered && (hovered != gap || isInside))
        paintFlag(layout.killX(*hovered, false), rectAt(layout, *hovered, false), text(false), Look::Preview);
    if (!rect(layout).isNull())
        paintFlag(gap ? std::optional(layout.killX(*gap, isInside)) : std::nullopt, rect(layout), text(true), Look::Solid);
}

} // namespace retrylab
