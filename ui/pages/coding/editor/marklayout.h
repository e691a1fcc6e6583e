#pragma once

#include "pages/coding/editor/linemark.h"

#include <QPlainTextDocumentLayout>

class QPainter;

namespace retrylab {

struct Colors;

/// Paints marks. A label that does not fit beside its line gets room below it, without a change to the document.
class MarkLayout : public QPlainTextDocumentLayout
{
public:
    using QPlainTextDocumentLayout::QPlainTextDocumentLayout;

    const QList<LineMark> &marks() const { return m_marks; }
    void setMarks(const QList<LineMark> &marks);
    /// Labels wrap at this width, and do not scroll horizontally.
    void setViewWidth(int width);

    QRectF blockBoundingRect(const QTextBlock &block) const override;
    /// Call it before the text is painted. `top` is the block's position in the view.
    void paintMarks(QPainter &painter, const QTextBlock &block, qreal top, const Colors &colors) const;

private:
    QFont labelFont(const LineMark &mark) const;
    QRectF labelRect(const QTextBlock &block, const LineMark &mark) const;
    QList<std::pair<LineMark, QRectF>> placedMarks(const QTextBlock &block) const;
    void relayOut();

    QList<LineMark> m_marks;
    int m_viewWidth = 0;
};

} // namespace retrylab
