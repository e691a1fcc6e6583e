#pragma once

#include "views/steps/steplistlayout.h"

#include <QSizeF>

class QPainter;

namespace retrylab {

struct Colors;

/// A step list as a picture, for a slide or a figure. Its sections stand side by side, and one that is too long for the height
/// continues in the next column.
class StepColumns
{
public:
    StepColumns(const StepList &list, const QFont &font, qreal maxHeight);
    /// In the largest font that fits the room, but never below `leastPixels`.
    static StepColumns fitted(const StepList &list, QFont font, QSizeF room, int leastPixels, int mostPixels);

    QSizeF size() const { return m_size; }
    void paint(QPainter &painter, const QPointF &topLeft, const Colors &colors) const;

private:
    struct Column
    {
        StepListLayout layout;
        QPointF topLeft;
    };

    QList<Column> m_columns;
    QSizeF m_size{0, 0};
};

} // namespace retrylab
