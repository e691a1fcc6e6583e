#include "export/blocks/runblock.h"

#include <QPainter>

#include <algorithm>

namespace retrylab {

namespace {

constexpr qsizetype kMaxRowsBesidePanels = 30; ///< Two columns cannot continue on another page.
constexpr qreal kMinSideGaps = 22;             ///< The width for a panel that wraps to any, in gaps.

} // namespace

RunBlock::RunBlock(const FigureLook &look, std::unique_ptr<TimelineBlock> trace, std::vector<std::unique_ptr<FigureBlock>> panels)
    : m_gap(look.em() * 0.8), m_trace(trace.get())
{
    m_parts.push_back({std::move(trace)});
    for (std::unique_ptr<FigureBlock> &panel : panels)
        m_parts.push_back({std::move(panel)});
}

qreal RunBlock::wantedWidth() const
{
    qreal widest = 0;
    for (const PlacedBlock &part : m_parts)
        widest = std::max(widest, part.block->wantedWidth());
    return widest;
}

void RunBlock::setDensity(FigureDensity density)
{
    m_allowsColumns = density == FigureDensity::TwoColumns && m_trace->hasTrace() && m_trace->rowCount() <= kMaxRowsBesidePanels;
    for (const PlacedBlock &part : m_parts)
        part.block->setDensity(density);
}

qreal RunBlock::sideWidth(std::size_t count) const
{
    qreal width = 0;
    for (std::size_t i = 1; i <= count; ++i)
        width = std::max({width, m_parts[i].block->preferredWidth() + m_gap, m_gap * kMinSideGaps});
    return width;
}

qreal RunBlock::heightFor(qreal width)
{
    Arrangement best;
    qreal lowest = place(width, best);
    for (std::size_t count = 1; m_allowsColumns && count < m_parts.size(); ++count) {
        if (width - sideWidth(count) < m_trace->legibleWidth())
            break;
        for (const bool keepsLeftColumn : {false, true}) {
            if (const qreal height = place(width, {count, keepsLeftColumn}); height < lowest) {
                lowest = height;
                best = {count, keepsLeftColumn};
            }
        }
    }
    return m_hasColumns ? place(width, best) : lowest;
}

qreal RunBlock::place(qreal width, Arrangement arrangement)
{
    m_hasColumns = arrangement.besideCount > 0;
    const qreal traceWidth = width - sideWidth(arrangement.besideCount);
    qreal leftEnd = 0, rightEnd = 0;
    for (std::size_t i = 0; i < m_parts.size(); ++i) {
        const bool isBeside = i > 0 && i <= arrangement.besideCount;
        const bool isWide = i > arrangement.besideCount && !arrangement.keepsLeftColumn;
        QRectF &area = m_parts[i].area;
        area = isBeside ? QRectF(traceWidth + m_gap, rightEnd, width - traceWidth - m_gap, 0)
               : isWide ? QRectF(0, std::max(leftEnd, rightEnd), width, 0)
                        : QRectF(0, leftEnd, traceWidth, 0);
        area.setHeight(m_parts[i].block->heightFor(area.width()));
        (isBeside ? rightEnd : leftEnd) = area.bottom() + m_gap;
    }
    return std::max(leftEnd, rightEnd) - m_gap;
}

void RunBlock::paintPart(QPainter &painter, const QRectF &area, qreal top, qreal bottom)
{
    painter.save();
    painter.translate(area.topLeft());
    paintBlocks(painter, m_parts, top, bottom);
    painter.restore();
}

} // namespace retrylab
