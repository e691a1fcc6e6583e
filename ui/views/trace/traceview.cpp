#include "views/trace/traceview.h"

#include "widgets/theme.h"

#include <QHelpEvent>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>

#include <algorithm>

namespace retrylab {

namespace {
constexpr qreal kTraceMargin = 3;
constexpr qreal kHiddenRowsLine = 1.5; ///< In units of the font size.
constexpr int kLargestAudienceText = 21, kUsualAudienceText = 20,
              kSmallestAudienceText = 16; ///< In pixels, in a window of 1280 by 720.

/// In narrower columns, a row would wrap until it is higher than the view.
TraceFont fontForColumns(const TraceFont &usual, const RunTrace &trace, qreal width)
{
    constexpr qreal leastWidth = 17; // In font sizes.
    if (trace.columns.isEmpty() || width >= leastWidth * usual.size())
        return usual;
    QFont smaller = usual.font(TraceFont::Style::Regular);
    smaller.setPixelSize(std::max(1, int(width / leastWidth)));
    return TraceFont(smaller);
}
} // namespace

TraceView::TraceView(QWidget *parent) : QAbstractScrollArea(parent), m_font(font()), m_footerFrame(new QWidget(viewport()))
{
    m_footerFrame->hide();
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    viewport()->setAttribute(Qt::WA_OpaquePaintEvent);
    retranslate();
}

void TraceView::setTrace(const RunTrace &trace, qsizetype eventCount, bool isFinished)
{
    m_trace = trace;
    m_eventCount = eventCount;
    m_isFinished = isFinished;
    m_hasPickedRow = false;
    m_currentRow = m_trace.rowAt(m_state.position);
    relayOut();
}

void TraceView::setPosition(qsizetype position)
{
    if (std::exchange(m_state.position, position) == position)
        return;
    m_hasPickedRow = false;
    m_currentRow = m_trace.rowAt(position);
    reveal();
}

void TraceView::setPresented(const std::optional<RunTrace> &expected)
{
    if (!expected && !m_expected)
        return;
    m_expected = expected;
    relayOut();
}

void TraceView::setSelectedAttempt(int client, int attempt)
{
    m_state.selectedClient = client;
    m_state.selectedAttempt = attempt;
    viewport()->update();
}

void TraceView::setFirstDifference(int event)
{
    m_differingEvent = event;
    viewport()->update();
}

void TraceView::setFooter(QWidget *footer)
{
    const bool wasShown = std::exchange(m_footer, footer) != nullptr;
    if (!footer && !wasShown)
        return;
    if (footer && footer->parentWidget() != m_footerFrame) {
        footer->setParent(m_footerFrame);
        footer->show();
    }
    if (m_footerFrame->isAncestorOf(window()->focusWidget()) && !footer)
        setFocus();
    m_footerFrame->setVisible(footer != nullptr);
    relayOut();
}

void TraceView::revealFooter()
{
    verticalScrollBar()->setValue(verticalScrollBar()->maximum());
}

/// The scroll bar always has its room, so that nothing moves when it appears.
qreal TraceView::traceWidth() const
{
    return std::max(1.0, contentsRect().width() - verticalScrollBar()->sizeHint().width() - kTraceMargin);
}

TraceLayout TraceView::presentedLayout(const RunTrace &expected) const
{
    const qreal scale = std::min(window()->width() / 1280.0, window()->height() / 720.0);
    const qreal room = contentsRect().height() - kTraceMargin;
    const int smallest = std::max(8, int(kSmallestAudienceText * scale));
    QFont sized = font();
    for (int pixels = std::max(smallest, int(kLargestAudienceText * scale));; --pixels) {
        sized.setPixelSize(pixels);
        const TraceLayout whole(expected, TraceFont(sized), traceWidth(), TraceLayout::minPitch);
        const bool mayBecomeWide = whole.isThin() && pixels > int(kUsualAudienceText * scale);
        if ((whole.height() <= room && !mayBecomeWide) || pixels == smallest) {
            const qreal pitch = expected.rows.isEmpty() ? TraceLayout::minPitch : whole.pitchFor(room);
            return {m_trace, whole.font(), traceWidth(), pitch, expected};
        }
    }
}

const TraceLayout &TraceView::traceLayout() const
{
    if (!m_layout)
        m_layout = m_expected ? presentedLayout(*m_expected)
                              : TraceLayout(m_trace, fontForColumns(m_font, m_trace, traceWidth()), traceWidth());
    return *m_layout;
}

qreal TraceView::roomForRows() const
{
    const TraceLayout &layout = traceLayout();
    const qreal room = contentsRect().height() - kTraceMargin;
    return room - layout.headerHeight() - (layout.height() + m_footerHeight > room ? kHiddenRowsLine * layout.font().size() : 0);
}

std::pair<int, int> TraceView::visibleRows() const
{
    const int first = std::min(verticalScrollBar()->value(), itemCount());
    return {first, traceLayout().endOfRows(first, roomForRows())};
}

QRectF TraceView::rowRect(int row) const
{
    const TraceLayout &layout = traceLayout();
    return {kTraceMargin, kTraceMargin + layout.headerHeight() + layout.rowTop(row) - layout.rowTop(visibleRows().first),
            layout.width(), layout.rowTop(row + 1) - layout.rowTop(row)};
}

QRect TraceView::itemRect(int row) const
{
    const auto [first, end] = visibleRows();
    return row < first || row >= end ? QRect() : rowRect(row).toRect().translated(viewport()->pos());
}

QString TraceView::hiddenRowsText() const
{
    const auto [above, end] = visibleRows();
    const int below = itemCount() - end;
    QStringList parts;
    if (above > 0)
        parts << (above == 1 ? tr("1 row above") : tr("%L1 rows above").arg(above));
    if (below > 0)
        parts << (below == 1 ? tr("1 row below") : tr("%L1 rows below").arg(below));
    if (m_footer && verticalScrollBar()->value() < verticalScrollBar()->maximum())
        parts << tr("explanation below ↓");
    return parts.join(QStringLiteral(" · "));
}

qreal TraceView::scrolledHeight(int value) const
{
    const int rows = std::min(value, itemCount());
    return traceLayout().rowTop(rows) + (value - rows) * traceLayout().rowHeight();
}

int TraceView::valueToShow(qreal bottom) const
{
    const qreal room = std::max(roomForRows(), traceLayout().rowHeight());
    int value = 0;
    while (bottom - scrolledHeight(value) > room + 0.01)
        ++value;
    return value;
}

void TraceView::placeFooter()
{
    if (!m_footer)
        return;
    const TraceLayout &layout = traceLayout();
    const int top = qRound(layout.rowTop(itemCount()) - scrolledHeight(verticalScrollBar()->value()));
    const int room = int(roomForRows()), frameTop = std::clamp(top, 0, std::max(0, room));
    const int height = std::clamp(room - frameTop, 0, m_footerHeight);
    const bool isSliver = height < m_footerHeight && top > 0 && height < 1.5 * layout.rowHeight();
    m_footerFrame->setGeometry(int(kTraceMargin), int(kTraceMargin + layout.headerHeight()) + frameTop, int(layout.width()),
                               isSliver ? 0 : height);
    m_footer->setGeometry(0, top - frameTop, int(layout.width()), m_footerHeight);
}

void TraceView::scrollContentsBy(int, int)
{
    placeFooter();
    viewport()->update();
}

void TraceView::relayOut()
{
    m_layout.reset();
    const TraceLayout &layout = traceLayout();
    if (m_footer) {
        QFont sized;
        sized.setPixelSize(int(layout.font().size()));
        m_footer->setFont(sized);
    }
    m_footerHeight = m_footer ? m_footer->heightForWidth(int(layout.width())) : 0;
    const int lastFirstRow = std::min(valueToShow(layout.rowTop(itemCount())), std::max(0, itemCount() - 1));
    verticalScrollBar()->setRange(0, m_footer ? valueToShow(layout.rowTop(itemCount()) + m_footerHeight) : lastFirstRow);
    verticalScrollBar()->setPageStep(std::max(1, itemCount() - lastFirstRow));
    reveal();
    placeFooter();
}

void TraceView::reveal()
{
    QScrollBar &bar = *verticalScrollBar();
    const int highlighted = isAtEnd() && m_isFinished && !m_hasPickedRow && !m_expected ? m_trace.firstHighlightedRow() : -1;
    const bool isAskedFor = m_expected || m_footerFrame->isAncestorOf(window()->focusWidget());
    // A trace that has scrolled to its last row may as well go on to the footer.
    const bool endsScrolled = isAtEnd() && highlighted < 0 && !m_hasPickedRow && bar.pageStep() < itemCount() - 1 &&
                              m_footerHeight < roomForRows() / 3;
    if (m_footer && (isAskedFor || endsScrolled)) {
        revealFooter();
    } else if (highlighted >= 0) {
        bar.setValue(std::min(highlighted, itemCount() - bar.pageStep()));
    } else {
        const int row = std::max(0, isAtEnd() && !m_hasPickedRow ? itemCount() - 1 : m_currentRow);
        bar.setValue(std::clamp(bar.value(), row - 2 * bar.pageStep(), row));
        while (visibleRows().second <= row && bar.value() < bar.maximum())
            bar.setValue(bar.value() + 1);
    }
    viewport()->update();
}

void TraceView::paintEvent(QPaintEvent *)
{
    const TraceLayout &layout = traceLayout();
    const Colors &colors = colorsOf(palette());
    QPainter painter(viewport());
    painter.fillRect(viewport()->rect(), colors.base);
    painter.translate(kTraceMargin, kTraceMargin);
    TraceState state = m_state;
    state.cursorRow = !isAtEnd() || hasFocus() || (m_expected && !m_isFinished) ? m_currentRow : -1;
    state.differingRow = m_trace.firstRowFrom(m_differingEvent);
    const auto [first, end] = visibleRows();
    paintTrace(painter, layout, colors, state, first, end);
    if (const QString hidden = hiddenRowsText(); !hidden.isEmpty()) {
        const QRectF line(0, layout.headerHeight() + roomForRows(), layout.width(), kHiddenRowsLine * layout.font().size());
        QFont fitting = layout.font().font(TraceFont::Style::Regular);
        fitting.setPixelSize(std::max(1, int(layout.font().size() * std::min(1.0, line.width() / layout.font().width(hidden)))));
        if (m_footer && m_footerFrame->height() > 0 && m_footer->geometry().bottom() >= m_footerFrame->height())
            painter.fillRect(QRectF(0, line.top(), line.width(), 1), colors.line); // It may cut through a line of text.
        painter.setFont(fitting);
        painter.setPen(colors.dim);
        painter.drawText(line, Qt::AlignCenter, hidden);
    }
}

int TraceView::rowAt(const QPointF &point) const
{
    const auto [first, end] = visibleRows();
    for (int row = first; row < end; ++row) {
        if (point.y() < rowRect(row).bottom())
            return point.y() < rowRect(row).top() ? -1 : row;
    }
    return end == itemCount() ? end : -1;
}

void TraceView::pickRow(int row)
{
    row = std::clamp(row, -1, itemCount());
    const qsizetype position = row < 0 ? 0 : row == itemCount() ? m_eventCount : m_trace.rows[row].position();
    if (std::exchange(m_state.position, position) != position)
        Q_EMIT positionPicked(position);
    m_currentRow = std::min(row, itemCount() - 1); // Two rows can have the same position.
    m_hasPickedRow = true;
    reveal();
    announceCurrentItem();
}

void TraceView::mousePressEvent(QMouseEvent *event)
{
    if (m_footer && event->position().y() > kTraceMargin + traceLayout().headerHeight() + roomForRows())
        return revealFooter(); // The line that says what is out of view.
    if (const int row = rowAt(event->position()); event->button() == Qt::LeftButton && row >= 0)
        pickRow(row);
}

void TraceView::keyPressEvent(QKeyEvent *event)
{
    const int page = verticalScrollBar()->pageStep();
    const TraceRow current = m_trace.rows.value(m_currentRow);
    const bool isSelected = current.client == m_state.selectedClient && current.attempt == m_state.selectedAttempt;
    switch (m_expected ? 0 : event->key()) { // In a presentation, these keys come from the remote control.
    case Qt::Key_Up:
    case Qt::Key_Left: return pickRow(m_currentRow - 1);
    case Qt::Key_Down:
    case Qt::Key_Right: return pickRow(m_currentRow + 1);
    case Qt::Key_PageUp: return pickRow(m_currentRow - page);
    case Qt::Key_PageDown: return pickRow(m_currentRow + page);
    case Qt::Key_Home: return pickRow(0);
    case Qt::Key_End: return pickRow(itemCount());
    case Qt::Key_Return:
    case Qt::Key_Enter: Q_EMIT attemptPicked(isSelected ? -1 : current.client, isSelected ? 0 : current.attempt); return;
    default: event->ignore();
    }
}

bool TraceView::viewportEvent(QEvent *event)
{
    if (event->type() != QEvent::ToolTip)
        return QAbstractScrollArea::viewportEvent(event);
    const auto *help = static_cast<QHelpEvent *>(event);
    const int row = rowAt(help->pos());
    const QString text = m_toolTips && row >= 0 && row < itemCount() ? m_toolTips(m_trace.rows[row]) : QString();
    QToolTip::showText(help->globalPos(), text, this);
    return true;
}

void TraceView::resizeEvent(QResizeEvent *)
{
    relayOut();
}

void TraceView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    if (event->type() == QEvent::FontChange) {
        m_font = TraceFont(font());
        relayOut();
    }
    QAbstractScrollArea::changeEvent(event);
}

void TraceView::retranslate()
{
    setAccessibleName(tr("Trace"));
    verticalScrollBar()->setAccessibleName(accessibleName());
    setWhatsThis(tr("Everything that happened to the request, from top to bottom. Click a row, or use Up and Down, to rewind "
                    "the tables to it. Enter outlines what that attempt wrote to the tables."));
}

} // namespace retrylab
