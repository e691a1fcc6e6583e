#pragma once

#include <QScrollBar>

#include <functional>

class QPainter;

namespace retrylab {

struct Scene;

/// Scrolls a scene that is wider than its view, while the lane titles stay in place. Points are in pixels from the scene's
/// origin.
class SceneScroller : public QScrollBar
{
public:
    explicit SceneScroller(QWidget *view);

    /// `width` is the room for the scene. The bar is hidden if that is enough.
    void setScene(const Scene &scene, qreal width);
    /// Brings `x` into view. It ends up at this share of the width, if it has to move or `always` is set.
    void reveal(qreal x, qreal share, bool always);

    QPointF toScene(const QPointF &point) const { return point + shiftAt(point); }
    QPointF toView(const QPointF &point) const { return point - shiftAt(point); }
    /// Calls `paintAll` for the fixed part and for the scrolled part.
    void paint(QPainter &painter, const std::function<void()> &paintAll) const;

private:
    QPointF shiftAt(const QPointF &point) const { return {m_area.contains(point) ? qreal(value()) : 0, 0}; }

    QRectF m_area; ///< The part of the scene that scrolls.
};

} // namespace retrylab
