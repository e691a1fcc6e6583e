#include "export/blocks/pagination.h"

#include "export/blocks/figureblock.h"

namespace retrylab {

QList<PagePart> splitIntoPages(const QList<PageBreak> &breaks, qreal height, qreal pageHeight)
{
    QList<PagePart> pages{{}};
    PageBreak last;
    for (const PageBreak &next : breaks + QList<PageBreak>{{height}}) {
        PagePart &page = pages.last();
        if (last.y > page.top && page.repeated + next.y - page.top > pageHeight + 0.01) {
            page.bottom = last.y;
            pages.append({.top = last.y, .repeated = last.repeated});
        }
        last = next;
    }
    pages.last().bottom = height;
    return pages;
}

QList<PageBreak> pageBreaksOf(const PlacedBlocks &blocks)
{
    QList<PageBreak> breaks;
    for (const PlacedBlock &one : blocks) {
        if (&one != &blocks.front() && !one.staysWithPrevious)
            breaks << PageBreak{one.area.top()};
        for (const PageBreak &inner : one.block->pageBreaks())
            breaks.append({one.area.top() + inner.y, inner.repeated});
    }
    return breaks;
}

void paintBlocks(QPainter &painter, const PlacedBlocks &blocks, qreal top, qreal bottom)
{
    constexpr qreal tolerance = 0.01;
    for (const PlacedBlock &one : blocks) {
        if (one.area.bottom() > top + tolerance && one.area.top() < bottom - tolerance)
            one.block->paintPart(painter, one.area, top - one.area.top(), bottom - one.area.top());
    }
}

} // namespace retrylab
