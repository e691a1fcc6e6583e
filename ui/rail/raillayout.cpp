#include "rail/raillayout.h"

#include "rail/railpainting.h"
#include "widgets/scaledfont.h"

#include <QFontMetricsF>

#include <algorithm>
#include <cmath>

namespace retrylab {

RailLayout::RailLayout(const Design &design, const QFont &railFont, qreal railWidth, bool hasMarkers)
    : font(railFont), stepCount(int(design.steps.size())), width(railWidth), em(QFontMetricsF(font).height()),
      margin(std::round(em * (hasMarkers ? 1.1 : 0.7))), pitch((width - 2 * margin) / std::max(1, stepCount)), pill(em * 1.35),
      boxTop(pill + em * 0.3)
{
    fitLabels(design);
    qreal captionHeight = 0;
    for (const CommitGroup &group : design.commitGroups()) {
        const qreal room = (group.last - group.first + 1) * pitch - em * 0.8;
        QString text = group.first == group.last ? RailView::tr("autocommit") : RailView::tr("one COMMIT");
        if (group.first == group.last && QFontMetricsF(font).horizontalAdvance(text) > room)
            text = RailView::tr("auto- commit"); // Too wide for one line, so fitCaption() breaks it at the space.
        captions.append(fitCaption(text, room));
        captionHeight = std::max(captionHeight, QFontMetricsF(captions.last().font).height() * captions.last().lines);
    }
    line = boxTop + captionHeight + em * 0.95;
    labels = line + em * 0.7;
    boxBottom = labels + labelRows * labelHeight + em * 0.35;
    height = std::ceil(boxBottom + em * 0.3);
}

RailLayout::Caption RailLayout::fitCaption(const QString &text, qreal room) const
{
    const QString wrapped = wrappedInTwo(text);
    for (const qreal scale : {1.0, 0.9, 0.8, 0.7, 0.6, 0.5}) {
        const QFont scaled = scaledFont(font, scale);
        const QFontMetricsF metrics(scaled);
        if (metrics.size(0, text).width() <= room)
            return {scaled, text, 1};
        if (metrics.size(0, wrapped).width() <= room)
            return {scaled, wrapped, int(wrapped.count(u'\n')) + 1};
    }
    const QFont scaled = scaledFont(font, 0.6);
    return {scaled, QFontMetricsF(scaled).elidedText(text, Qt::ElideRight, room), 1};
}

/// Prefers a smaller font to staggered rows, and staggered rows to elided labels.
void RailLayout::fitLabels(const Design &design)
{
    struct Fit
    {
        qreal scale;
        int rows;
    };
    for (const Fit fit : {Fit{1, 1}, Fit{0.9, 1}, Fit{0.82, 1}, Fit{1, 2}, Fit{0.85, 2}, Fit{0.7, 2}, Fit{0.8, 3}, Fit{0.6, 2},
                          Fit{0.6, 3}, Fit{0.5, 3}}) {
        labelFont = scaledFont(font, fit.scale);
        labelRows = fit.rows;
        const QFontMetricsF metrics(labelFont);
        labelHeight = 0;
        cutLabels = false;
        for (int i = 0; i < design.steps.size(); ++i) {
            const QSizeF size = metrics.size(0, stepLabel(design, design.steps[i]));
            // The labels of one row are fit.rows pitches apart; at the ends, the edge of the rail is nearer.
            const qreal edge = 2 * std::min(stepX(i), width - stepX(i));
            cutLabels = cutLabels || size.width() > std::min(fit.rows * pitch, edge) - em * 0.25;
            labelHeight = std::max(labelHeight, size.height());
        }
        if (!cutLabels)
            return;
    }
}

int RailLayout::gapAt(qreal x) const
{
    return std::clamp(int(std::lround((x - margin) / pitch)), 0, stepCount);
}

qreal RailLayout::killX(int gap, bool inside) const
{
    return std::clamp(inside ? stepX(gap) : gapX(gap), 2.0, width - 2.0);
}

QPointF RailLayout::markerCentre(int gap) const
{
    const qreal half = em * 0.8;
    return {std::clamp(gapX(gap), half, width - half), line};
}

} // namespace retrylab
