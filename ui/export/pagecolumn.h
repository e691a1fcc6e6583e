#pragma once

#include "export/figure.h"

namespace retrylab {

/// Collects things to draw on a page, from the top of a column downwards. Lengths are in pixels of 1/96 inch.
class PageColumn
{
public:
    using Painting = std::function<void(QPainter &)>;
    struct TextStyle
    {
        int pixels;
        int maxLines; ///< A longer text gets a smaller font.
        QFont::Weight weight = QFont::Normal;
        Qt::Alignment alignment = Qt::AlignLeft;
    };

    PageColumn(Scheme scheme, qreal width) : m_look(scheme), m_width(width) {}

    qreal height() const { return m_height; }
    void addSpace(qreal height) { m_height += height; }
    void addText(const QString &text, const TextStyle &style);
    /// Texts side by side on one line, of which the one at index `marked` is highlighted. The font shrinks until they fit.
    void addLine(const QStringList &texts, qsizetype marked, int pixels);
    /// See SlideBody.
    void addBody(const QString &text, int pixels, qreal maxHeight, Qt::Alignment alignment);
    void addFigure(Figure figure);
    void addWritingLine(const QString &label = {});
    void addColumn(const PageColumn &other);
    /// Between its items, into parts that are at most this high unless they have only one.
    QList<PageColumn> split(qreal maxHeight) const;

    /// The footer is centred at the bottom of the page.
    Painting asPage(QSizeF size, QPointF origin, const QString &footer = {}) const;

private:
    void add(qreal height, const Painting &draw);
    void paint(QPainter &painter) const;

    FigureLook m_look;
    qreal m_width, m_height = 0;
    QList<std::pair<qreal, Painting>> m_items;
};

} // namespace retrylab
