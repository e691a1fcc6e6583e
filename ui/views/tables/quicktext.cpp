#include "views/tables/quicktext.h"

#include <QGlyphRun>
#include <QPainter>
#include <QVarLengthArray>

namespace retrylab {

QuickText::QuickText(const QFont &font) : m_font(font), m_metrics(font), m_raw(QRawFont::fromFont(font))
{
    const auto letterOf = [this](QChar c) {
        const QList<quint32> glyph = m_raw.glyphIndexesForString(c);
        return glyph.size() == 1 && glyph[0] != 0 ? Letter{glyph[0], m_raw.advancesForGlyphIndexes(glyph).value(0).x()} : Letter();
    };
    for (char16_t c = u' '; c < u'\x7f'; ++c)
        m_letters[c] = letterOf(c);
    m_ellipsis = letterOf(u'…');
}

void QuickText::draw(QPainter &painter, const QRect &place, Qt::Alignment alignment, const QString &text) const
{
    qreal width = 0;
    bool isPlain = m_ellipsis.glyph != 0;
    for (qsizetype i = 0; isPlain && i < text.size(); ++i) {
        const Letter one = letter(text[i]);
        isPlain = one.glyph != 0;
        width += one.width;
    }
    if (!isPlain) {
        painter.setFont(m_font);
        painter.drawText(place, int(alignment | Qt::AlignVCenter | Qt::TextSingleLine),
                         m_metrics.elidedText(text, Qt::ElideMiddle, place.width()));
        return;
    }
    qsizetype head = text.size(), tail = text.size(); // What is between them is left out.
    if (width > place.width()) {
        head = 0;
        width = m_ellipsis.width;
        for (bool atHead = true; head < tail; atHead = !atHead) {
            const qreal more = letter(text[atHead ? head : tail - 1]).width;
            if (width + more > place.width())
                break;
            width += more;
            atHead ? ++head : --tail;
        }
    }
    QVarLengthArray<quint32, 64> glyphs;
    QVarLengthArray<QPointF, 64> places;
    qreal x = 0;
    const auto add = [&](const Letter &one) {
        glyphs.append(one.glyph);
        places.append({x, 0});
        x += one.width;
    };
    for (qsizetype i = 0; i < head; ++i)
        add(letter(text[i]));
    if (head < tail)
        add(m_ellipsis);
    for (qsizetype i = tail; i < text.size(); ++i)
        add(letter(text[i]));
    QGlyphRun run;
    run.setRawFont(m_raw);
    run.setRawData(glyphs.constData(), places.constData(), int(glyphs.size()));
    const int left = alignment & Qt::AlignHCenter ? int((place.width() - width) / 2) : alignment & Qt::AlignRight ? int(place.width() - width) : 0;
    painter.drawGlyphRun(QPointF(place.left() + left, place.top() + (place.height() - m_metrics.height()) / 2 + m_metrics.ascent()), run);
}

} // namespace retrylab
