#pragma once

#include "export/blocks/timelineblock.h"

namespace retrylab {

/// A trace and the panels that belong to it, such as the storage layers and the tables. They are below it, unless the density
/// allows two columns and that is lower.
class RunBlock : public FigureBlock
{
public:
    RunBlock(const FigureLook &look, std::unique_ptr<TimelineBlock> trace, std::vector<std::unique_ptr<FigureBlock>> panels);

    qreal heightFor(qreal width) override;
    qreal wantedWidth() const override;
    void setDensity(FigureDensity density) override;
    QList<PageBreak> pageBreaks() const override { return m_hasColumns ? QList<PageBreak>() : pageBreaksOf(m_parts); }
    void paint(QPainter &painter, const QRectF &area) override { paintPart(painter, area, 0, area.height()); }
    void paintPart(QPainter &painter, const QRectF &area, qreal top, qreal bottom) override;

private:
    struct Arrangement
    {
        std::size_t besideCount = 0;  ///< The number of panels in the right column.
        bool keepsLeftColumn = false; ///< The others are as wide as the trace, and follow it directly.
    };

    /// What the first `count` panels and the gap before them take from the trace's width.
    qreal sideWidth(std::size_t count) const;
    qreal place(qreal width, Arrangement arrangement);

    qreal m_gap;
    TimelineBlock *m_trace;
    PlacedBlocks m_parts; ///< The trace, and then the panels.
    bool m_allowsColumns = false;
    bool m_hasColumns = false;
};

} // namespace retrylab
