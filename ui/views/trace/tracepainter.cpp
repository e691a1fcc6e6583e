#include "views/trace/tracepainter.h"

#include "widgets/signpainting.h"
#include "widgets/theme.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace retrylab {

namespace {

void drawTraceText(QPainter &painter, const TraceFont &font, const TraceLayout::Text &text, const QColor &ink)
{
    constexpr qreal baseline = 0.36; // Below the centre. It is the same for all fonts, so that their texts line up.
    painter.setFont(font.font(text.style));
    painter.setPen(ink);
    painter.drawText(QPointF(text.rect.left(), text.rect.center().y() + baseline * font.size()), text.text);
}

/// Paints one row, whose top is at the painter's origin.
class TraceRowPainter
{
public:
    TraceRowPainter(QPainter &painter, const TraceLayout &layout, const Colors &colors, const TraceState &state, int index)
        : m_painter(painter), m_layout(layout), m_colors(colors), m_state(state), m_index(index),
          m_row(layout.trace().rows[index]), m_geometry(layout.row(index)), m_unit(layout.font().size()),
          m_height(layout.rowTop(index + 1) - layout.rowTop(index)), m_y(layout.rowHeight() / 2), m_cell(layout.cellOf(m_row)),
          m_x(m_cell.markerX), m_isHighlighted(m_row.isHighlighted())
    {
        const bool isSelected = state.selectedClient >= 0 && m_row.client == state.selectedClient &&
                                (state.selectedAttempt == 0 || m_row.attempt == state.selectedAttempt);
        if (m_isHighlighted)
            m_background = colors.badFill;
        else if (isSelected)
            m_background = colors.transactionFill;
        else
            m_background = m_cell.isAcross ? colors.window : colors.base;
    }

    void paint()
    {
        paintBackground();
        if (!m_cell.isAcross) {
            paintLines();
            paintBars();
        }
        if (m_row.kind == Kind::PowerCut) {
            m_painter.setPen(QPen(ink(m_colors.bad), 0.13 * m_unit, Qt::DashLine, Qt::FlatCap));
            m_painter.drawLine(QLineF(0, m_y, m_layout.width(), m_y));
        }
        if (isRace())
            paintArrowBeforeText();
        else
            paintArrowBetweenLanes();
        paintTexts();
        paintMarker();
        paintChange();
        if (m_index == m_state.cursorRow) {
            m_painter.setPen(QPen(m_colors.transaction, std::max(1.5, 0.11 * m_unit)));
            m_painter.setBrush(Qt::NoBrush);
            m_painter.drawRect(cellRect().adjusted(1, 1, -1, -1));
        }
    }

private:
    using Kind = TraceRow::Kind;
    using Arrow = TraceRow::Arrow;
    using Role = TraceLayout::Text::Role;

    bool isRace() const { return m_layout.columnCount() > 0; }
    QRectF cellRect() const { return {m_cell.left, 0, m_cell.right - m_cell.left, m_height}; }

    /// Opaque, because translucent drawing is much slower.
    QColor ink(const QColor &color) const
    {
        constexpr int share = 50; // Percent.
        const auto mix = [](int own, int paper) { return (own * share + paper * (100 - share)) / 100; };
        const QColor &base = m_colors.base;
        return m_row.event < m_state.position
                   ? color
                   : QColor(mix(color.red(), base.red()), mix(color.green(), base.green()), mix(color.blue(), base.blue()));
    }

    /// Without antialiasing, neighbouring rows join without a seam.
    void fill(const QRectF &rect, const QColor &color)
    {
        m_painter.setRenderHint(QPainter::Antialiasing, false);
        m_painter.fillRect(rect, color);
        m_painter.setRenderHint(QPainter::Antialiasing);
    }

    void paintBackground()
    {
        if (m_background != m_colors.base)
            fill(cellRect(), m_background);
        if (m_isHighlighted) // It remains without colour.
            fill({m_cell.left, 0, 0.22 * m_unit, m_height}, m_colors.bad);
        if (m_cell.isAcross)
            paintRules();
        if (m_index == m_state.differingRow)
            fill({0, 0, m_layout.width(), std::max(2.0, 0.14 * m_unit)}, m_colors.warn);
    }

    /// They set a row apart from the columns, also without colour.
    void paintRules()
    {
        const QList<TraceRow> &rows = m_layout.trace().rows;
        if (m_index == 0 || !m_layout.cellOf(rows[m_index - 1]).isAcross)
            fill({0, 0, m_layout.width(), 1}, m_colors.line);
        if (m_index + 1 < rows.size() && !m_layout.cellOf(rows[m_index + 1]).isAcross)
            fill({0, m_height - 1, m_layout.width(), 1}, m_colors.line);
    }

    void paintLines()
    {
        const QList<TraceLane> &lanes = m_layout.trace().lanes;
        const qreal thickness = std::max(1.0, std::round(0.1 * m_unit));
        for (int column = 1; column < m_layout.columnCount(); ++column)
            fill({m_layout.columnLeft(column) - thickness, 0, thickness, m_height}, m_colors.line);
        for (int lane = 0; !isRace() && lane < lanes.size(); ++lane) {
            if (lanes[lane].isShown && (lanes[lane].kind == TraceLane::Kind::Client || lanes[lane].storesData()))
                fill({m_layout.laneX(lane) - thickness / 2, 0, thickness, m_height}, m_colors.line);
        }
    }

    void paintBars()
    {
        for (const TraceBar &bar : m_row.bars) {
            if (isRace() && !m_layout.isInColumn(bar.lane))
                continue;
            paintBar(bar.lane, bar.above, 0, m_y + (bar.below < bar.above ? 0.3 * m_unit : 0));
            paintBar(bar.lane, bar.below,
                     m_y + (bar.below > bar.above   ? -0.3
                            : bar.below < bar.above ? 0.3
                                                    : 0) *
                               m_unit,
                     m_height);
        }
    }

    void paintBar(int lane, TraceBar::State state, qreal top, qreal bottom)
    {
        const bool isThick = state == TraceBar::State::InTransaction;
        const qreal width = (isThick ? 0.62 : 0.32) * m_unit;
        if (state != TraceBar::State::Idle)
            fill({m_layout.laneX(lane) - width / 2, top, width, bottom - top},
                 ink(isThick ? m_colors.transaction : m_colors.line));
    }

    /// The right edge of the first line of text.
    qreal endOfText() const
    {
        qreal end = m_x;
        for (const TraceLayout::Text &text : m_geometry.texts)
            end = text.rect.top() < m_y ? text.rect.right() : end;
        return end;
    }

    /// A request points to the right, and a reply to the left.
    void paintArrowBeforeText()
    {
        if (!m_row.isMessage() || m_row.arrow == Arrow::None)
            return;
        const qreal right = m_geometry.texts.constFirst().rect.left() - 0.35 * m_unit, left = right - 0.95 * m_unit;
        if (m_row.kind == Kind::Request)
            paintArrow(left, right);
        else
            paintArrow(right, left);
    }

    void paintArrowBetweenLanes()
    {
        if (m_row.arrow == Arrow::None || m_row.target < 0)
            return;
        const qreal target = m_layout.laneX(m_row.target), direction = target < m_x ? -1 : 1;
        qreal from = m_x, to = target - (m_row.kind == Kind::Request ? 0.16 * m_unit : 0);
        const bool followsText = !m_row.isMessage() && !m_layout.isThin();
        if (followsText) {
            from = endOfText() + 0.5 * m_unit;
            to = m_geometry.change.isNull() ? target : m_geometry.change.left();
            if (to - from < 0.9 * m_unit || m_geometry.change.top() > m_y)
                return;
        }
        const qreal gap = direction * std::min(std::abs(to - from) * 0.4, 2 * m_unit);
        if (m_row.arrow == Arrow::Arriving)
            from += gap;
        else if (m_row.arrow != Arrow::Delivered)
            to -= gap;
        paintArrow(from, to);
    }

    void paintArrow(qreal from, qreal to)
    {
        const qreal direction = to < from ? -1 : 1;
        const bool isBad = m_row.arrow == Arrow::Lost || (!m_row.isMessage() && m_row.changeKind == TraceRow::Change::Harmful);
        const QColor color = ink(isBad ? m_colors.bad : m_colors.dim);
        const qreal head = 0.48 * m_unit, thickness = std::max(1.0, 0.085 * m_unit);
        const bool isWhole = m_row.arrow == Arrow::Delivered || m_row.arrow == Arrow::Lost;
        m_painter.setPen(QPen(color, thickness, isWhole ? Qt::SolidLine : Qt::DotLine, Qt::FlatCap));
        m_painter.drawLine(QLineF(from, m_y, to - (m_row.arrow == Arrow::Lost ? 0 : direction * head * 0.8), m_y));
        if (m_row.arrow == Arrow::Lost) {
            m_painter.setPen(roundPen(color, 1.6 * thickness));
            return paintCross(m_painter, {to, m_y}, 0.26 * m_unit);
        }
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(color);
        const qreal base = to - direction * head;
        m_painter.drawPolygon(QPolygonF{{to, m_y}, {base, m_y - head * 0.48}, {base, m_y + head * 0.48}});
    }

    const QColor &colorOf(Role role) const
    {
        const bool isCrash = m_row.kind == Kind::Kill || m_row.kind == Kind::PowerCut;
        if (role == Role::Proof)
            return m_row.isSafeguard ? m_colors.good : m_colors.bad;
        if (role == Role::Caption)
            return isCrash ? m_colors.bad : m_colors.text;
        return m_colors.dim;
    }

    void paintTexts()
    {
        for (const TraceLayout::Text &text : m_geometry.texts) { // Lanes must not strike it out.
            if ((!m_layout.isThin() && !isRace()) || m_row.kind == Kind::PowerCut)
                fill(text.rect.adjusted(-0.32 * m_unit, 0.08 * m_unit, 0.32 * m_unit, -0.04 * m_unit), m_background);
        }
        for (const TraceLayout::Text &text : m_geometry.texts)
            drawTraceText(m_painter, m_layout.font(), text, ink(colorOf(text.role)));
    }

    void paintDot(qreal y, qreal radius, const QColor &color)
    {
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(ink(color));
        m_painter.drawEllipse(QPointF(m_x, y), radius * m_unit, radius * m_unit);
    }

    void paintMarker()
    {
        const auto bar = std::ranges::find(m_row.bars, m_row.lane, &TraceBar::lane);
        const bool isInTransaction = bar != m_row.bars.end() &&
                                     std::max(bar->above, bar->below) == TraceBar::State::InTransaction;
        if (m_row.kind == Kind::Kill) {
            paintDot(m_y, m_layout.isThin() || isRace() ? 0.52 : 0.62, m_colors.bad);
            m_painter.setPen(roundPen(m_colors.base, 0.12 * m_unit));
            paintCross(m_painter, {m_x, m_y}, 0.22 * m_unit);
        } else if (m_row.kind == Kind::Group || m_row.kind == Kind::Others) {
            for (const qreal offset : {-0.42, 0.0, 0.42})
                paintDot(m_y + offset * m_unit, 0.16, m_colors.dim);
        } else if (m_cell.isAcross) {
            return;
        } else if (m_row.kind == Kind::Step) {
            paintDot(m_y, isInTransaction ? 0.13 : 0.27, isInTransaction ? m_colors.base : m_colors.transaction);
        } else if (m_row.kind == Kind::Note || (m_row.isMessage() && m_row.arrow == Arrow::None)) {
            paintDot(m_y, 0.27, m_colors.dim);
        }
    }

    void paintChange()
    {
        const QRectF &box = m_geometry.change;
        if (box.isNull())
            return;
        const bool isHarmful = m_row.changeKind == TraceRow::Change::Harmful;
        m_painter.setPen(QPen(ink(isHarmful ? m_colors.bad : m_colors.dim), std::max(1.0, (isHarmful ? 0.09 : 0.05) * m_unit),
                              m_row.changeKind == TraceRow::Change::Unchanged ? Qt::DashLine : Qt::SolidLine));
        m_painter.setBrush(m_colors.base);
        m_painter.drawRoundedRect(box, 0.3 * m_unit, 0.3 * m_unit);
        const TraceFont::Style style = isHarmful ? TraceFont::Style::Bold : TraceFont::Style::Regular;
        const qreal margin = (box.width() - m_layout.font().width(m_row.change, style)) / 2;
        drawTraceText(m_painter, m_layout.font(), {m_row.change, Role::Caption, style, box.adjusted(margin, 0, -margin, 0)},
                      ink(isHarmful ? m_colors.bad : m_colors.text));
    }

    QPainter &m_painter;
    const TraceLayout &m_layout;
    const Colors &m_colors;
    const TraceState &m_state;
    int m_index;
    const TraceRow &m_row;
    TraceLayout::Row m_geometry;
    qreal m_unit, m_height;
    qreal m_y; ///< Of the row's marker, like m_x.
    TraceLayout::Cell m_cell;
    qreal m_x;
    bool m_isHighlighted;
    QColor m_background;
};

} // namespace

void paintTrace(QPainter &painter, const TraceLayout &layout, const Colors &colors, const TraceState &state, int first, int end)
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setLayoutDirection(Qt::LeftToRight);
    for (const TraceLayout::Text &title : layout.header())
        drawTraceText(painter, layout.font(), title, layout.columnCount() > 0 ? colors.text : colors.dim);
    painter.translate(0, layout.headerHeight());
    for (int row = first; row < end; ++row) {
        TraceRowPainter(painter, layout, colors, state, row).paint();
        painter.translate(0, layout.rowTop(row + 1) - layout.rowTop(row));
    }
    painter.restore();
}

} // namespace retrylab
