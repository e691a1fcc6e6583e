#include "views/timeline/scenescroller.h"

#include "views/timeline/scene.h"

#include <QPainter>
#include <QtMath>

namespace retrylab {

SceneScroller::SceneScroller(QWidget *view) : QScrollBar(Qt::Horizontal, view)
{
    hide();
    setCursor(Qt::ArrowCursor);
    connect(this, &QScrollBar::valueChanged, view, qOverload<>(&QWidget::update));
}

void SceneScroller::setScene(const Scene &scene, qreal width)
{
    m_area = QRectF(scene.scrollArea.topLeft() * scene.scale, scene.scrollArea.size() * scene.scale);
    setRange(0, m_area.isEmpty() ? 0 : qCeil(m_area.right() - width));
    setPageStep(qCeil(width - m_area.left()));
    setSingleStep(2 * fontMetrics().height());
    QRect place = parentWidget()->contentsRect();
    place.setTop(place.bottom() + 1 - sizeHint().height());
    setGeometry(place);
    setVisible(maximum() > 0);
}

void SceneScroller::reveal(qreal x, qreal share, bool always)
{
    const qreal inView = (x - m_area.left() - value()) / pageStep();
    if (always || inView < 0.1 || inView > 0.85)
        setValue(qRound(x - m_area.left() - share * pageStep()));
}

void SceneScroller::paint(QPainter &painter, const std::function<void()> &paintAll) const
{
    if (value() == 0)
        return paintAll();
    painter.setClipRegion(QRegion(parentWidget()->rect()) - m_area.toRect());
    paintAll();
    painter.setClipRect(m_area);
    painter.translate(-value(), 0);
    paintAll();
}

} // namespace retrylab
