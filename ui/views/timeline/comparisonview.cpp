#include "views/timeline/comparisonview.h"

#include "widgets/screenreader.h"
#include "widgets/theme.h"

#include <QMouseEvent>
#include <QPainter>

namespace retrylab {

ComparisonView::ComparisonView(QWidget *parent) : QFrame(parent), m_font(font())
{
    setFrameShape(QFrame::StyledPanel);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
}

void ComparisonView::showRuns(const TraceAlignment &alignment, int columns)
{
    m_comparison = std::make_unique<Comparison>(alignment, columns);
    setToolTip(m_comparison->sentence());
    speak(*this, m_comparison->sentence());
    layOut();
}

void ComparisonView::setPointing(bool pointing)
{
    for (SceneState &state : m_states)
        state.showsPointer = pointing;
    update();
}

void ComparisonView::setHighlightedAttempt(int run, int client, int tryNo)
{
    m_states[std::size_t(run)].highlightedClient = client;
    m_states[std::size_t(run)].highlightedTry = tryNo;
    update();
}

QRectF ComparisonView::diagramRect() const
{
    const qreal margin = m_font.em() * 0.4;
    return QRectF(contentsRect()).adjusted(margin, margin, -margin, -margin);
}

void ComparisonView::layOut()
{
    if (m_comparison)
        m_comparison->layOut(m_font, {.size = diagramRect().size().expandedTo({1, 1})});
    update();
}

void ComparisonView::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    const Colors &colors = colorsOf(palette());
    painter.fillRect(contentsRect(), colors.base);
    drawFrame(&painter);
    painter.translate(diagramRect().topLeft());
    if (m_comparison)
        m_comparison->paint(painter, m_font, colors, m_states);
}

void ComparisonView::resizeEvent(QResizeEvent *event)
{
    QFrame::resizeEvent(event);
    layOut();
}

void ComparisonView::changeEvent(QEvent *event)
{
    QFrame::changeEvent(event);
    if (event->type() == QEvent::FontChange) {
        m_font = SceneFont(font());
        layOut();
    }
}

void ComparisonView::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton || !m_comparison)
        return;
    const QPointF point = event->position() - diagramRect().topLeft();
    const ShapeSource source = m_comparison->sourceAt(point);
    Q_EMIT attemptPicked(m_comparison->runAt(point), source.client, source.tryNo);
    if (const int column = m_comparison->columnAt(point); column >= 0)
        Q_EMIT columnPicked(column);
}

} // namespace retrylab
