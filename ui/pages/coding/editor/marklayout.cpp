#include "pages/coding/editor/marklayout.h"

#include "widgets/theme.h"

#include <QPainter>
#include <QTextBlock>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

constexpr int kMarkLabelFlags = Qt::TextWordWrap | Qt::AlignTop;
constexpr int kMarginLabelFlags = Qt::TextDontClip | Qt::AlignVCenter; ///< Korean text is taller than a line of code.

/// The text colour and the fill.
std::pair<QColor, QColor> markColors(LineMark::Kind kind, const Colors &colors)
{
    switch (kind) {
    case LineMark::Kind::Note: return {colors.dim, colors.window};
    case LineMark::Kind::KillPoint: return {colors.bad, Qt::transparent};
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

QFont MarkLayout::labelFont(const LineMark &mark) const
{
    QFont font = document()->defaultFont();
    font.setBold(mark.kind != LineMark::Kind::Note);

    return font;
}

/// Its top is 0. A label starts where the code of its line does.
QRectF MarkLayout::labelRect(const QTextBlock &block, const LineMark &mark) const
{
    const QFontMetricsF metrics(labelFont(mark));
    const QString text = block.text();
    const auto spaces = std::ranges::find_if(text, [](QChar c) { return c != u' '; }) - text.begin();
    const qreal margin = document()->documentMargin();
    const qreal left = margin + std::min(qreal(spaces) * metrics.horizontalAdvance(u' '), m_viewWidth / 4.0);
    QRectF rect(left, 0, std::max(m_viewWidth - left - margin, metrics.height()), 0);
    if (!mark.label.isEmpty())
        rect.setHeight(metrics.boundingRect(rect, kMarkLabelFlags, mark.label).height() + 2);
    return rect;
}

/// The marks of a block, with their labels relative to its top.
QList<std::pair<LineMark, QRectF>> MarkLayout::placedMarks(const QTextBlock &block) const
{
    constexpr qreal kMarkLabelGap = 10;
    QList<std::pair<LineMark, QRectF>> placed;
    const QRectF row = QPlainTextDocumentLayout::blockBoundingRect(block);
    qreal right = m_viewWidth - document()->documentMargin(), bottom = row.height();
    QList<LineMark> own;
    for (const LineMark &mark : m_marks) { // The first line has no block above it, so its label goes beside it.
        if (block.blockNumber() + 1 == (mark.precedesLine ? std::max(1, mark.line - 1) : mark.line))
            own << mark;
    }
    std::ranges::stable_sort(own, {}, &LineMark::precedesLine);
    for (const LineMark &mark : std::as_const(own)) {
        const qreal width = QFontMetricsF(labelFont(mark)).horizontalAdvance(mark.label) + 2;
        const bool prefersMargin = mark.precedesLine ? mark.line == 1 : mark.prefersMargin;
        if (prefersMargin && block.layout()->lineCount() > 0 &&
            right - width >= block.layout()->lineAt(0).naturalTextRect().right() + kMarkLabelGap) {
            placed.append({mark, {right - width, 0, width, row.height()}});
            right -= width + kMarkLabelGap;
        } else {
            placed.append({mark, labelRect(mark.precedesLine ? block.next() : block, mark).translated(0, bottom)});
            bottom = placed.constLast().second.bottom();
        }
    }
    return placed;
}

QRectF MarkLayout::blockBoundingRect(const QTextBlock &block) const
{
    QRectF rect = QPlainTextDocumentLayout::blockBoundingRect(block);
    for (const auto &[mark, label] : placedMarks(block))
        rect.setHeight(std::max(rect.height(), label.bottom()));
    return rect;
}

void MarkLayout::paintMarks(QPainter &painter, const QTextBlock &block, qreal top, const Colors &colors) const
{
    const QRectF row(0, top, m_viewWidth, QPlainTextDocumentLayout::blockBoundingRect(block).height());
    const auto placed = placedMarks(block);
    LineMark::Kind strongest = LineMark::Kind::KillPoint;
    for (const auto &[mark, label] : placed)
        strongest = mark.precedesLine ? strongest : std::max(strongest, mark.kind);
    painter.fillRect(row, markColors(strongest, colors).second);
    for (const auto &[mark, place] : placed) {
        const auto [ink, fill] = markColors(mark.kind, colors);
        const QRectF label = place.translated(0, top);
        painter.fillRect(place.top() > 0 ? QRectF(0, label.top(), m_viewWidth, label.height()) : label, fill);
        painter.setFont(labelFont(mark));
        painter.setPen(ink);
        painter.drawText(label, place.top() > 0 ? kMarkLabelFlags : kMarginLabelFlags, mark.label);
        painter.setPen(QPen(ink, 2, Qt::DashLine));
        if (mark.kind == LineMark::Kind::KillPoint)
            painter.drawLine(row.topLeft(), row.topRight());
    }
}

} // namespace retrylab
