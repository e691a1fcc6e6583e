#include "views/steps/stepcolumns.h"

#include "views/steps/steplistpainter.h"

#include <QFontMetrics>
#include <QPainter>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

constexpr qreal kGapBetweenColumns = 1.5, kPaddingOfSteps = 0.6; ///< In line heights.
constexpr int kLeastStepsInColumn = 4;

/// The steps from `first` up to `end`. A cut point between two columns belongs to the upper one.
StepList::Section partOfSection(const StepList::Section &section, int first, int end)
{
    StepList::Section part{first == 0 ? section.title : QString(), section.steps.mid(first, end - first)};
    for (const StepList::Box &box : section.boxes) {
        if (box.first < end && box.last >= first)
            part.boxes << StepList::Box{box.first - first, box.last - first};
    }
    for (StepList::CutPoint point : section.cutPoints) {
        const int shown = point.stepsBefore + int(point.mark == StepList::CutPoint::Mark::InsideNextStep);
        point.stepsBefore -= first;
        if ((shown > first || first == 0) && shown <= end)
            part.cutPoints << point;
    }
    return part;
}

StepList withOnly(StepList list, const StepList::Section &section)
{
    list.sections = {section};
    return list;
}

/// Into as few parts of equal length as fit the height.
QList<StepList> splitSection(const StepList &list, const StepList::Section &section, const QFont &font, qreal maxHeight)
{
    const int steps = int(section.steps.size());
    for (int count = 1;; ++count) {
        const int length = std::max(1, (steps + count - 1) / count);
        QList<StepList> parts;
        for (int first = 0; first < steps; first += length)
            parts << withOnly(list, partOfSection(section, first, std::min(steps, first + length)));
        const auto fits = [&](const StepList &part) { return StepListLayout(part, font, {}).minimumHeight() <= maxHeight; };
        if (length <= kLeastStepsInColumn || std::ranges::all_of(parts, fits))
            return parts;
    }
}

} // namespace

StepColumns::StepColumns(const StepList &list, const QFont &font, qreal maxHeight)
{
    QList<StepList> parts;
    for (const StepList::Section &section : list.sections)
        parts += splitSection(list, section, font, maxHeight);
    qreal squeeze = 1; // All columns have the same row height.
    for (const StepList &part : std::as_const(parts)) {
        const StepListLayout measured(part, font, {});
        squeeze = std::min(squeeze, std::max(maxHeight, measured.minimumHeight()) / measured.preferredSize().height());
    }
    const qreal lineHeight = QFontMetrics(font).height();
    for (const StepList &part : std::as_const(parts)) {
        const QSizeF preferred = StepListLayout(part, font, {}).preferredSize();
        const QSizeF size(preferred.width() + lineHeight * kPaddingOfSteps, preferred.height() * squeeze);
        const qreal left = m_columns.isEmpty() ? 0 : m_size.width() + lineHeight * kGapBetweenColumns;
        m_columns.append({StepListLayout(part, font, size), {left, 0}});
        m_size = {left + size.width(), std::max(m_size.height(), size.height())};
    }
}

StepColumns StepColumns::fitted(const StepList &list, QFont font, QSizeF room, int leastPixels, int mostPixels)
{
    for (int pixels = std::max(leastPixels, mostPixels);; --pixels) {
        font.setPixelSize(pixels);
        StepColumns columns(list, font, room.height());
        const bool isUnsplit = columns.m_columns.size() == list.sections.size();
        const bool fits = columns.m_size.width() <= room.width() && columns.m_size.height() <= room.height() + 1;
        if ((isUnsplit && fits) || pixels <= leastPixels)
            return columns;
    }
}

void StepColumns::paint(QPainter &painter, const QPointF &topLeft, const Colors &colors) const
{
    for (const Column &column : m_columns) {
        painter.save();
        painter.translate(topLeft + column.topLeft);
        paintStepList(painter, column.layout, colors);
        painter.restore();
    }
}

} // namespace retrylab
