#include "pages/lecture/presenting/slidebody.h"

#include "export/lecture/slide.h"
#include "widgets/linebreaks.h"

#include <QFontMetricsF>
#include <QPainter>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

SlideBody::SlideBody(const QString &text, const QFont &font, QSizeF room, Qt::Alignment alignment) : m_font(font)
{
    constexpr int smallest = 10;
    const QStringList paragraphs = withNoBreakSpaces(withBullets(shortenedForSlide(text))).split(u'\n', Qt::SkipEmptyParts);
    layOut(paragraphs, room.width(), alignment);
    while (m_height > room.height() && m_font.pixelSize() > smallest) {
        m_font.setPixelSize(std::max(smallest, m_font.pixelSize() * 15 / 16));
        layOut(paragraphs, room.width(), alignment);
    }
    if (m_height > room.height()) // There are too many lines.
        layOut({paragraphs.join(u' ')}, room.width(), alignment);
}

void SlideBody::layOut(const QStringList &paragraphs, qreal width, Qt::Alignment alignment)
{
    const QFontMetricsF metrics(m_font);
    m_pieces.clear();
    m_height = 0;
    for (const QString &paragraph : paragraphs) {
        const bool isItem = paragraph.startsWith(u"• ");
        const QString text = isItem ? paragraph.sliced(2) : paragraph;
        const qreal indent = isItem ? metrics.height() * 0.8 : 0;
        QRectF area(indent, m_pieces.isEmpty() ? 0 : m_height + metrics.height() * 0.4, width - indent, 1e6);
        const bool hasLongWord = metrics.boundingRect(area, Qt::TextWordWrap, text).width() > area.width();
        const int wrap = hasLongWord ? Qt::TextWrapAnywhere : Qt::TextWordWrap;
        area.setHeight(metrics.boundingRect(area, wrap, text).height());
        if (isItem)
            m_pieces.append({u"•"_s, QRectF(0, area.top(), indent, metrics.height()), Qt::AlignLeft});
        m_pieces.append({text, area, wrap | int(isItem ? Qt::AlignLeft : alignment)});
        m_height = area.bottom();
    }
}

void SlideBody::paint(QPainter &painter) const
{
    painter.setFont(m_font);
    for (const Piece &piece : m_pieces)
        painter.drawText(piece.area, piece.flags | Qt::TextDontClip, piece.text);
}

} // namespace retrylab
