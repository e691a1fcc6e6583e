#include "export/pagecolumn.h"

#include "export/lecture/slide.h"
#include "pages/lecture/presenting/slidebody.h"
#include "widgets/linebreaks.h"

#include <QFontMetricsF>
#include <QPainter>

namespace retrylab {

void PageColumn::addText(const QString &whole, const TextStyle &style)
{
    constexpr int smallest = 8;
    QString text = withNoBreakSpaces(shortenedForSlide(whole).trimmed());
    if (text.count(u'\n') > 2 * style.maxLines)
        text.replace(u'\n', u' ');
    QFont font = m_look.font;
    font.setWeight(style.weight);
    font.setPixelSize(style.pixels);
    int flags = Qt::TextWordWrap;
    const auto bounds = [&] { return QFontMetricsF(font).boundingRect(QRectF(0, 0, m_width, 1e6), flags, text); };
    if (bounds().width() > m_width)
        flags = Qt::TextWrapAnywhere;
    const qreal maxHeight = QFontMetricsF(font).lineSpacing() * (style.maxLines + 0.6);
    while (bounds().height() > maxHeight && font.pixelSize() > smallest)
        font.setPixelSize(font.pixelSize() - 1);
    const QRectF area(0, 0, m_width, text.isEmpty() ? 0 : bounds().height());
    flags |= int(style.alignment) | Qt::TextDontClip;
    add(area.height() + style.pixels * 0.3, [text, font, flags, area, ink = m_look.colors().text](QPainter &painter) {
        painter.setFont(font);
        painter.setPen(ink);
        painter.drawText(area, flags, text);
    });
}

void PageColumn::addLine(const QStringList &texts, qsizetype marked, int pixels)
{
    const auto fontOf = [marked, plain = m_look.font](qsizetype index, int size) {
        QFont font = plain;
        font.setPixelSize(size);
        font.setBold(index == marked);
        return font;
    };
    const qreal height = pixels * 1.45;
    int size = pixels + 1;
    QList<QRectF> places;
    while (places.isEmpty() || (places.constLast().right() > m_width && size > 1)) {
        --size;
        places = {};
        for (qsizetype i = 0; i < texts.size(); ++i)
            places << QRectF(i == 0 ? 0 : places.constLast().right() + 1.4 * size, 0,
                             QFontMetricsF(fontOf(i, size)).horizontalAdvance(texts[i]), height);
    }
    add(height + pixels * 0.25, [texts, places, marked, size, fontOf, colors = m_look.colors()](QPainter &painter) {
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(colors.good);
        painter.setBrush(colors.goodFill);
        painter.drawRoundedRect(places[marked].adjusted(-0.35 * size, 0, 0.35 * size, 0), 4, 4);
        for (qsizetype i = 0; i < texts.size(); ++i) {
            painter.setFont(fontOf(i, size));
            painter.setPen(i == marked ? colors.good : colors.text);
            painter.drawText(places[i], int(Qt::AlignVCenter) | Qt::TextDontClip, texts[i]);
        }
    });
}

void PageColumn::addBody(const QString &text, int pixels, qreal maxHeight, Qt::Alignment alignment)
{
    QFont font = m_look.font;
    font.setPixelSize(pixels);
    const SlideBody body(text, font, {m_width, maxHeight}, alignment);
    add(body.height(), [body, ink = m_look.colors().text](QPainter &painter) {
        painter.setPen(ink);
        body.paint(painter);
    });
}

void PageColumn::addFigure(Figure figure)
{
    const auto shown = std::make_shared<Figure>(std::move(figure));
    add(shown->size().height(), [shown](QPainter &painter) { shown->paint(painter); });
}

void PageColumn::addWritingLine(const QString &label)
{
    QFont font = m_look.font;
    font.setPixelSize(13);
    add(26, [label, font, width = m_width, colors = m_look.colors()](QPainter &painter) {
        painter.setFont(font);
        painter.setPen(colors.text);
        painter.drawText(QPointF(0, 19), label);
        painter.setPen(colors.line);
        painter.drawLine(QLineF(label.isEmpty() ? 0 : QFontMetricsF(font).horizontalAdvance(label) + 6, 20, width, 20));
    });
}

void PageColumn::addColumn(const PageColumn &other)
{
    add(other.height(), [other](QPainter &painter) { other.paint(painter); });
}

QList<PageColumn> PageColumn::split(qreal maxHeight) const
{
    PageColumn empty = *this;
    empty.m_items.clear();
    empty.m_height = 0;
    QList<PageColumn> parts{empty};
    for (qsizetype i = 0; i < m_items.size(); ++i) {
        const qreal height = (i + 1 < m_items.size() ? m_items[i + 1].first : m_height) - m_items[i].first;
        if (parts.constLast().height() > 0 && parts.constLast().height() + height > maxHeight)
            parts << empty;
        parts.last().add(height, m_items[i].second);
    }
    return parts;
}

PageColumn::Painting PageColumn::asPage(QSizeF size, QPointF origin, const QString &footer) const
{
    return [*this, size, origin, footer](QPainter &painter) {
        painter.fillRect(QRectF(QPointF(), size), m_look.colors().base);
        painter.setFont(m_look.font);
        painter.setPen(m_look.colors().text);
        painter.drawText(QRectF(0, size.height() - origin.y(), size.width(), origin.y() * 0.7), Qt::AlignCenter, footer);
        painter.translate(origin);
        paint(painter);
    };
}

void PageColumn::add(qreal height, const Painting &draw)
{
    m_items.append({m_height, draw});
    m_height += height;
}

void PageColumn::paint(QPainter &painter) const
{
    for (const auto &[top, draw] : m_items) {
        painter.save();
        painter.translate(0, top);
        draw(painter);
        painter.restore();
    }
}

} // namespace retrylab
