#include "pages/coding/marklayout.h"

#include "widgets/theme.h"

#include <QPainter>
#include <QTextBlock>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

constexpr int kMarkLabelFlags = Qt::TextWordWrap | Qt::AlignTop;

/// The text colour and the fill.
std::pair<QColor, QColor> markColors(LineMark::Kind kind, const Colors &colors)
{
    switch (kind) {
    case LineMark::Kind::Current: return {colors.transaction, colors.transactionFill};
    case LineMark::Kind::OtherProcess: return {colors.warn, colors.warnFill};
    case LineMark::Kind::Fault: break;
    }
    return {colors.bad, colors.badFill};
}

} // namespace

void MarkLayout::setMarks(const QList<LineMark> &marks)
{
    if (std::exchange(m_marks, marks) != marks)
        relayOut();
}

void MarkLayout::setViewWidth(int width)
{
    if (std::exchange(m_viewWidth, width) != width && !m_marks.isEmpty())
        relayOut();
}

void MarkLayout::relayOut()
{
    Q_EMIT documentSizeChanged(documentSize()); // The view then recalculates its scroll range.
    requestUpdate();
}

QFont MarkLayout::labelFont() const
{
    QFont font = document()->defaultFont();
    font.setBold(true);
    return font;
}

/// Its top is 0. A label starts where the code of its line does.
QRectF MarkLayout::labelRect(const QTextBlock &block, const LineMark &mark) const
{
    const QFontMetricsF metrics(labelFont());
    const QString text = block.text();
    const auto spaces = std::ranges::find_if(text, [](QChar c) { return c != u' '; }) - text.begin();
    const qreal margin = document()->documentMargin();
    const qreal left = margin + std::min(qreal(spaces) * metrics.horizontalAdvance(u' '), m_viewWidth / 4.0);
    QRectF rect(left, 0, std::max(m_viewWidth - left - margin, metrics.height()), 0);
    if (!mark.label.isEmpty())
        rect.setHeight(metrics.boundingRect(rect, kMarkLabelFlags, mark.label).height() + 2);
    return rect;
}

QRectF MarkLayout::blockBoundingRect(const QTextBlock &block) const
{
    QRectF rect = QPlainTextDocumentLayout::blockBoundingRect(block);
    for (const LineMark &mark : m_marks) {
        if (mark.line == block.blockNumber() + 1)
            rect.setHeight(rect.height() + labelRect(block, mark).height());
    }
    return rect;
}

void MarkLayout::paintMarks(QPainter &painter, const QTextBlock &block, qreal top, const Colors &colors) const
{
    const QRectF row(0, top, m_viewWidth, QPlainTextDocumentLayout::blockBoundingRect(block).height());
    qreal y = row.bottom();
    LineMark::Kind strongest = LineMark::Kind::Current;
    painter.setFont(labelFont());
    for (const LineMark &mark : m_marks) {
        if (mark.line != block.blockNumber() + 1)
            continue;
        strongest = std::max(strongest, mark.kind);
        painter.fillRect(row, markColors(strongest, colors).second);
        const auto [ink, fill] = markColors(mark.kind, colors);
        const QRectF label = labelRect(block, mark).translated(0, y);
        painter.fillRect(QRectF(0, y, m_viewWidth, label.height()), fill);
        painter.setPen(ink);
        painter.drawText(label, kMarkLabelFlags, mark.label);
        y = label.bottom();
    }
}

} // namespace retrylab
