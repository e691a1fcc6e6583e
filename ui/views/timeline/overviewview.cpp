#include "views/timeline/overviewview.h"

#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/requestlabels.h"
#include "views/timeline/scenepainter.h"
#include "views/timeline/trafficgrids.h"
#include "widgets/theme.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

#include <cmath>

namespace retrylab {

namespace {
constexpr qreal kUsualViewWidth = 44; ///< In lines of text. A wider view enlarges the picture.
constexpr qreal kMaxViewScale = 1.4;
constexpr qreal kMinPresentedScale = 0.7; ///< A presentation's text is at least half as large again as the usual one.
} // namespace

OverviewView::OverviewView(const RunPicture &picture) : m_picture(picture), m_font(font())
{
    setMouseTracking(true);
    retranslate();
}

void OverviewView::refresh()
{
    m_scene.reset();
    setFocusPolicy(itemCount() > 1 ? Qt::StrongFocus : Qt::NoFocus);
    fitHeight();
    update();
}

void OverviewView::setPresented(bool isPresented, qsizetype requests)
{
    m_isPresented = isPresented;
    m_expectedRequests = requests;
}

void OverviewView::resetHeight()
{
    m_headingHeight = 0;
    setMinimumHeight(0);
}

void OverviewView::reserveHeight(const RunPicture &picture)
{
    if (picture.hasTrace())
        m_headingHeight = std::max(m_headingHeight,
                                   int(std::ceil(picture.overview(m_font, sceneOptions()).pixelSize().height() + origin().y())));
}

void OverviewView::fitHeight()
{
    if (m_picture.hasTrace()) {
        m_headingHeight = std::max(m_headingHeight, int(std::ceil(scene().pixelSize().height() + origin().y())));
        setFixedHeight(m_headingHeight);
    } else if (maximumHeight() != QWIDGETSIZE_MAX) {
        setMinimumHeight(0);
        setMaximumHeight(QWIDGETSIZE_MAX);
    }
}

QPointF OverviewView::origin() const
{
    return QPointF(0.4, 0.4) * m_font.em();
}

SceneOptions OverviewView::sceneOptions() const
{
    const QSizeF room = (QSizeF(size()) - 2 * QSizeF(origin().x(), origin().y())).expandedTo({1, 1});
    const qreal audiencePixels = std::min(window()->width() / 64.0, window()->height() / 36.0); // 20 at 1280 by 720.
    return {.size = room,
            .maxScale = std::clamp(room.width() / (m_font.em() * kUsualViewWidth), 1.0, kMaxViewScale),
            .isInteractive = true,
            .isPresented = m_isPresented,
            .minScale = m_isPresented ? kMinPresentedScale : 1,
            .wantedScale = m_isPresented ? audiencePixels / fontInfo().pixelSize() : 0,
            .expectedRequests = m_expectedRequests};
}

const Scene &OverviewView::scene() const
{
    if (!m_scene)
        m_scene = m_picture.overview(m_font, sceneOptions());
    return *m_scene;
}

void OverviewView::paintEvent(QPaintEvent *)
{
    if (const qreal missing = scene().minHeight - sceneOptions().size.height(); missing > 0 && !m_isPresented)
        setMinimumHeight(height() + int(missing) + 1);
    QPainter painter(this);
    const Colors &colors = colorsOf(palette());
    painter.fillRect(rect(), colors.base);
    if (hasFocus()) {
        painter.setPen(QPen(colors.transaction, 2));
        painter.drawRect(rect().adjusted(1, 1, -1, -1));
    }
    painter.translate(origin());
    paintScene(painter, scene(), m_font, colors);
}

bool OverviewView::event(QEvent *event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto *help = static_cast<QHelpEvent *>(event);
        const SceneShape *shape = scene().shapeAt(help->pos() - origin());
        QString text = shape ? shape->toolTip : QString();
        if (shape && text.isEmpty() && shape->source.row >= 0)
            text = itemText(shape->source.row + 1);
        QToolTip::showText(help->globalPos(), text, this);
        return true;
    }
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    if (event->type() == QEvent::FontChange)
        m_font = SceneFont(font());
    const bool isNewWidth = event->type() == QEvent::Resize && static_cast<QResizeEvent *>(event)->oldSize().width() != width();
    if (isNewWidth || event->type() == QEvent::FontChange)
        resetHeight();
    if (event->type() == QEvent::Resize || event->type() == QEvent::FontChange)
        refresh();
    return QWidget::event(event);
}

void OverviewView::mousePressEvent(QMouseEvent *event)
{
    const SceneShape *shape = event->button() == Qt::LeftButton ? scene().shapeAt(event->position() - origin()) : nullptr;
    if (!shape)
        return;
    const ShapeSource source = shape->source;
    if (shape->kind == SceneShape::Kind::Link)
        Q_EMIT requestPicked(-1);
    else if (source.row >= 0 && source.row < itemCount() - 1)
        Q_EMIT requestPicked(source.row);
}

void OverviewView::mouseMoveEvent(QMouseEvent *event)
{
    const SceneShape *shape = scene().shapeAt(event->position() - origin());
    setCursor(shape && (shape->toolTip.isEmpty() || shape->source.row >= 0) ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void OverviewView::keyPressEvent(QKeyEvent *event)
{
    const int key = event->key(), request = currentItem() - 1, last = itemCount() - 2;
    const bool isArrow = key == Qt::Key_Up || key == Qt::Key_Down || key == Qt::Key_Left || key == Qt::Key_Right;
    if (last >= 0 && isArrow && !m_isPresented) // In a presentation, they come from the remote control.
        Q_EMIT requestPicked(std::clamp(request + (key == Qt::Key_Up || key == Qt::Key_Left ? -1 : 1), 0, last));
    else if (last >= 0 && (key == Qt::Key_Return || key == Qt::Key_Enter))
        Q_EMIT requestPicked(std::max(request, 0));
    else
        return event->ignore();
    announceCurrentItem();
}

int OverviewView::itemCount() const
{
    return 1 + (m_picture.model ? int(m_picture.model->requests().rows().size()) : 0);
}

QString OverviewView::itemText(int item) const
{
    if (itemCount() == 1)
        return {};
    const TimelineModel &model = *m_picture.model;
    if (m_picture.hidesOutcomes)
        return item > 0 ? requestTitle(model, item - 1) : accessibleName();
    if (item > 0)
        return describeRequest(model, item - 1, m_picture.position);
    const QList<TrafficSummary> runs = withBaseline(m_picture.traffic.baseline,
                                                    summarizeTraffic(model.momentAt(m_picture.position)));
    QStringList lines;
    for (const TrafficCaption &caption : trafficCaptions(runs))
        lines << caption.title + u'\n' + describeScore(runs[lines.size()].score);
    return lines.join(u'\n');
}

QRect OverviewView::itemRect(int item) const
{
    for (const SceneShape &shape : scene().shapes) {
        const bool isCell = shape.kind == SceneShape::Kind::Cell || shape.kind == SceneShape::Kind::Bar;
        if (item > 0 && isCell && shape.source.row == item - 1)
            return QRectF(mapFromScene(shape.rect.topLeft()), mapFromScene(shape.rect.bottomRight())).toRect();
    }
    return rect();
}

void OverviewView::retranslate()
{
    setAccessibleName(tr("Requests"));
    setWhatsThis(tr("One cell for each request. Click one, or use the arrow keys, to see its trace."));
}

} // namespace retrylab
