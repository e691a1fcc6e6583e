#pragma once

#include <QList>
#include <QRectF>

#include <memory>
#include <vector>

class QPainter;

namespace retrylab {

class FigureBlock;

/// A place where a new page may start, measured from the top.
struct PageBreak
{
    qreal y = 0;
    qreal repeated = 0; ///< The height of the header that the new page needs above it.
};

/// What one page shows. `repeated` more is painted above `top`.
struct PagePart
{
    qreal top = 0, bottom = 0, repeated = 0;
    qreal height() const { return repeated + bottom - top; }
};

/// Fills each page as far as possible. Anything that is higher than a page gets one of its own.
QList<PagePart> splitIntoPages(const QList<PageBreak> &breaks, qreal height, qreal pageHeight);

struct PlacedBlock
{
    std::shared_ptr<FigureBlock> block;
    QRectF area = {};
    bool staysWithPrevious = false;
};
using PlacedBlocks = std::vector<PlacedBlock>;

/// For blocks that are one below the other: between them, and inside them.
QList<PageBreak> pageBreaksOf(const PlacedBlocks &blocks);
/// Paints what lies between two breaks.
void paintBlocks(QPainter &painter, const PlacedBlocks &blocks, qreal top, qreal bottom);

} // namespace retrylab
