#pragma once

#include <QFont>
#include <QList>
#include <QRectF>

class QPainter;

namespace retrylab {

/// The body of a text slide, in the largest font that fits. A line that starts with a hyphen gets a bullet and a hanging indent.
class SlideBody
{
public:
    /// The pixel size of `font` is the largest that is tried.
    SlideBody(const QString &text, const QFont &font, QSizeF room, Qt::Alignment alignment);

    qreal height() const { return m_height; }
    /// Draws at the origin with the painter's pen.
    void paint(QPainter &painter) const;

private:
    struct Piece
    {
        QString text;
        QRectF area;
        int flags = 0;
    };
    void layOut(const QStringList &paragraphs, qreal width, Qt::Alignment alignment);

    QFont m_font;
    QList<Piece> m_pieces;
    qreal m_height = 0;
};

} // namespace retrylab
