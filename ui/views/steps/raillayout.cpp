#include "views/steps/raillayout.h"

#include "views/steps/railpainting.h"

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
    placeLabels(design);
    qreal captionHeight = 0;
    for (const CommitGroup &group : design.commitGroups()) {
        const qreal room = (group.last - group.first + 1) * pitch - em * 0.8;
        QString text = group.first == group.last ? RailView::tr("autocommit") : RailView::tr("one COMMIT");
        if (group.first == group.last && QFontMetricsF(font).horizontalAdvance(text) > room)
            text = RailView::tr("auto- commit"); // Too wide for one line, so fitCaption() breaks it at the space.
        captions.append(fitCaption(text, room));
        captionHeight = std::max(captionHeight, em * captions.last().lines);
    }
    line = boxTop + captionHeight + em * 0.95;
    labels = line + em * 0.7;
    boxBottom = labels + labelRows * labelHeight + em * 0.35;
    height = std::ceil(boxBottom + em * 0.3);
}

RailLayout::Caption RailLayout::fitCaption(const QString &text, qreal room) const
{
    for (const QString &candidate : {text, wrappedInTwo(text)}) {
        if (QFontMetricsF(font).size(0, candidate).width() <= room)
            return {candidate, int(candidate.count(u'\n')) + 1};
    }
    return {};
}

/// Staggers the labels over up to three rows, and elides them as a last resort.
void RailLayout::fitLabels(const Design &design)
{
    const QFontMetricsF metrics(font);
    for (const int rows : {1, 2, 3}) {
        labelRows = rows;
        labelHeight = 0;
        cutLabels = false;
        for (int i = 0; i < design.steps.size(); ++i) {
            const QSizeF size = metrics.size(0, stepLabel(design, design.steps[i]));
            cutLabels = cutLabels || size.width() > rows * pitch - em * 0.25;
            labelHeight = std::max(labelHeight, size.height());
        }
        if (!cutLabels)
            return;
    }
}

/// Each label is centred under its step, but stays inside the rail. It also moves into its commit group's box, and pushes its
/// neighbours aside, if the row has room for that.
void RailLayout::placeLabels(const Design &design)
{
    const QFontMetricsF metrics(font);
    QList<qreal> halves, lowest, highest;
    for (int i = 0; i < stepCount; ++i) {
        const qreal half = std::min(metrics.size(0, stepLabel(design, design.steps[i])).width(), labelRows * pitch) / 2;
        halves << half;
        lowest << half;
        highest << width - half;
        labelCentres << std::max(half, std::min(stepX(i), width - half));
    }
    for (const CommitGroup &group : design.commitGroups()) {
        const auto [left, right] = boxEdges(group);
        for (int i = std::max(0, group.first); i <= group.last; ++i) { // In a draft, a COMMIT may have no BEGIN.
            if (const qreal reach = halves[i] + em * 0.15; 2 * reach <= right - left) {
                lowest[i] = left + reach;
                highest[i] = right - reach;
            }
        }
    }
    const auto distance = [&](int i) { return halves[i] + halves[i + labelRows] + em * 0.25; };
    for (int i = stepCount - 1 - labelRows; i >= 0; --i)
        highest[i] = std::min(highest[i], highest[i + labelRows] - distance(i));
    QList<qreal> moved;
    for (int i = 0; i < stepCount; ++i) {
        const qreal least = i < labelRows ? lowest[i] : std::max(lowest[i], moved[i - labelRows] + distance(i - labelRows));
        if (least > highest[i])
            return;
        moved << std::clamp(stepX(i), least, highest[i]);
    }
    labelCentres = moved;
}

std::pair<qreal, qreal> RailLayout::boxEdges(const CommitGroup &group) const
{
    const qreal inset = std::min(em * 0.2, pitch * 0.06);
    return {gapX(group.first) + inset, gapX(group.last + 1) - inset};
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
