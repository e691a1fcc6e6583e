#include "export/pagecolumn.h"

#include "export/lecture/slide.h"
#include "pages/crash/presentation/slidebody.h"

#include <QFontMetricsF>
#include <QPainter>

#include <algorithm>
#include <cmath>

namespace retrylab {

void PageColumn::addText(const QString &whole, const TextStyle &style)
{
    constexpr int smallest = 8;
    QString text = shortenedForSlide(whole).trimmed();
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

/// A height of 0 lets the figure be as high as it needs.
std::shared_ptr<Figure> PageColumn::makeFigure(const Recording &run, const QList<FigurePart> &parts, qsizetype position,
                                               QSizeF size) const
{
    FigureContent content;
    content.run = run;
    content.position = position;
    FigureOptions options;
    options.parts = parts;
    options.widthMm = size.width() * 25.4 / 96;
    options.isSlide = size.height() > 0;
    options.slideAspect = size.height() / size.width();
    options.scheme = m_scheme;
    options.listsCutOutcomes = false;
    return std::make_shared<Figure>(content, options);
}

void PageColumn::addFigure(const Recording &run, const QList<FigurePart> &parts, qsizetype position, qreal height)
{
    const auto figure = makeFigure(run, parts, position, {m_width, height});
    add(figure->size().height(), [figure](QPainter &painter) { figure->paint(painter); });
}

PageColumn::Painting PageColumn::fittedFigure(const Recording &run, const QList<FigurePart> &parts, qsizetype position,
                                              const QRectF &area) const
{
    qreal scale = 1.6;
    auto figure = makeFigure(run, parts, position, {area.width() / scale, 0});
    for (int attempt = 0; attempt < 4 && figure->size().height() * scale > area.height(); ++attempt) {
        scale *= std::min(0.93, std::sqrt(area.height() / (figure->size().height() * scale)));
        figure = makeFigure(run, parts, position, {area.width() / scale, 0});
    }
    scale = std::min(scale, area.height() / figure->size().height());
    return [figure, scale, area](QPainter &painter) {
        painter.translate(area.left(), (area.height() - figure->size().height() * scale) / 2);
        painter.scale(scale, scale);
        figure->paint(painter);
    };
}

void PageColumn::addFigures(const Recording &run, const QList<FigurePart> &left, FigurePart right, qsizetype position,
                            qreal height)
{
    const qreal split = m_width * 0.62;
    add(0, fittedFigure(run, left, position, {0, 0, split, height}));
    add(height, fittedFigure(run, {right}, position, {split, 0, m_width - split, height}));
}

void PageColumn::addEnlarged(Figure figure, qreal height)
{
    const qreal scale = std::min(m_width / figure.size().width(), height / figure.size().height());
    const QSizeF spare = QSizeF(m_width, height) - figure.size() * scale;
    add(height, [shown = std::make_shared<Figure>(std::move(figure)), scale, spare](QPainter &painter) {
        painter.translate(spare.width() / 2, spare.height() / 2);
        painter.scale(scale, scale);
        shown->paint(painter);
    });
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
