#include "views/steps/steplistview.h"

#include "views/steps/steplistpainter.h"
#include "widgets/theme.h"

#include <QKeyEvent>
#include <QPainter>
#include <QToolTip>
#include <QtMath>

#include <algorithm>

namespace retrylab {

StepListView::StepListView()
{
    setMouseTracking(true);
}

void StepListView::setList(const StepList &list, int currentPoint)
{
    m_list = list;
    m_points = list.cutPoints();
    m_current = currentPoint;
    // Never ClickFocus: after a click, the presenter's keys must still reach the window.
    setFocusPolicy(m_points.isEmpty() ? Qt::NoFocus : Qt::TabFocus);
    setCursor(m_points.isEmpty() ? Qt::ArrowCursor : Qt::PointingHandCursor);
    updateGeometry();
    update();
}

int StepListView::itemCount() const
{
    return int(m_points.isEmpty() ? m_list.steps().size() : m_points.size());
}

QString StepListView::itemText(int item) const
{
    if (!m_points.isEmpty())
        return m_points.value(item).description;
    const StepList::Step step = m_list.steps().value(item);
    return step.note.text.isEmpty() ? step.text : step.text + QStringLiteral(": ") + step.note.text;
}

QSize StepListView::minimumSizeHint() const
{
    return {0, qCeil(listLayout().minimumHeight())};
}

QSize StepListView::sizeHint() const
{
    const QSizeF preferred = listLayout().preferredSize();
    return {qCeil(preferred.width()), qCeil(preferred.height())};
}

QString StepListView::toolTipAt(const QPoint &position) const
{
    const StepListLayout placed = listLayout();
    if (const int step = placed.stepAt(position); step >= 0)
        return m_list.steps().at(step).toolTip;
    return m_points.value(placed.pointAt(position.y())).description;
}

void StepListView::setHovered(int point)
{
    if (std::exchange(m_hovered, point) != point)
        update();
}

bool StepListView::event(QEvent *event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto *help = static_cast<QHelpEvent *>(event);
        QToolTip::showText(help->globalPos(), toolTipAt(help->pos()), this);
        return true;
    }
    if (event->type() == QEvent::Leave)
        setHovered(-1);
    return QWidget::event(event);
}

void StepListView::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    paintStepList(painter, listLayout(), colorsOf(palette()), m_hovered);
    if (!hasFocus())
        return;
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(palette().color(QPalette::Highlight), 2));
    painter.drawRoundedRect(rect().adjusted(1, 1, -1, -1), 4, 4);
}

void StepListView::mousePressEvent(QMouseEvent *event)
{
    const int point = listLayout().pointAt(event->position().y());
    if (event->button() != Qt::LeftButton || point < 0)
        return QWidget::mousePressEvent(event);
    Q_EMIT pointPicked(point);
    if (hasLink(point) && noteRect(point).contains(event->pos()))
        Q_EMIT linkActivated(point);
}

void StepListView::mouseMoveEvent(QMouseEvent *event)
{
    setHovered(listLayout().pointAt(event->position().y()));
}

void StepListView::keyPressEvent(QKeyEvent *event)
{
    if (m_points.isEmpty())
        return QWidget::keyPressEvent(event);
    const int last = int(m_points.size()) - 1;
    switch (event->key()) {
    case Qt::Key_Up:
    case Qt::Key_Left: Q_EMIT pointPicked(m_current < 0 ? last : std::max(0, m_current - 1)); break;
    case Qt::Key_Down:
    case Qt::Key_Right: Q_EMIT pointPicked(std::min(last, m_current + 1)); break;
    case Qt::Key_Home: Q_EMIT pointPicked(0); break;
    case Qt::Key_End: Q_EMIT pointPicked(last); break;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        if (hasLink(m_current))
            Q_EMIT linkActivated(m_current);
        return;
    default: return QWidget::keyPressEvent(event);
    }
    announceCurrentItem();
}

} // namespace retrylab
