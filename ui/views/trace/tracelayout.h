#pragma once

#include "trace/runtrace.h"
#include "views/trace/tracefont.h"

#include <QRectF>

namespace retrylab {

/// Where the lanes, rows and texts of a trace are at one width. Text that does not fit wraps, and nothing is left out.
///
/// If there is room, each caption stands beside its lane, and the database and services are on the right. Otherwise the lanes
/// are thin and have short titles, and the captions stand in one column beside them. A race has columns instead, and
/// only the bars of its workers remain of the lanes.
class TraceLayout
{
public:
    /// The height of a row, as a multiple of the font size.
    static constexpr qreal minPitch = 1.3, usualPitch = 1.65, maxPitch = 1.9;
    /// The least width for captions between lanes that are not thin, in the same unit.
    static constexpr qreal usualCaptionRoom = 12;

    struct Text
    {
        enum class Role : quint8 { Secondary, Caption, Detail, Proof };
        QString text;
        Role role = Role::Secondary;
        TraceFont::Style style = TraceFont::Style::Regular;
        QRectF rect = {};
    };
    /// Relative to the top of its row.
    struct Row
    {
        QList<Text> texts;
        QRectF change; ///< The box around TraceRow::change. Null without one.
        int lines = 1;
    };
    /// The part of the width that belongs to a row: its column, or else everything.
    struct Cell
    {
        qreal left = 0, right = 0;
        qreal markerX = 0;
        bool isAcross = false; ///< It interrupts the columns of a race.
    };

    /// The rows of `expected`, a later state of the same trace, keep the heights that they will need.
    TraceLayout(RunTrace trace, TraceFont font, qreal width, qreal pitch = usualPitch, const RunTrace &expected = {},
                qreal captionRoom = usualCaptionRoom);
    /// With these lanes, a narrower layout has thin ones.
    static qreal wideWidth(const QList<TraceLane> &lanes, const TraceFont &font, qreal captionRoom);
    /// The pitch at which the trace is `height` high, or the nearest that is allowed.
    qreal pitchFor(qreal height) const;

    const RunTrace &trace() const { return m_trace; }
    const TraceFont &font() const { return m_font; }
    qreal width() const { return m_width; }
    bool isThin() const { return m_isThin; }
    qreal laneX(int lane) const { return m_laneX[lane]; }
    /// 0 unless it is a race. The rows of a third column that does not fit go across the other two.
    int columnCount() const { return m_columnCount; }
    qreal columnLeft(int column) const { return m_width * column / m_columnCount; }
    bool isInColumn(int lane) const;
    Cell cellOf(const TraceRow &row) const;

    /// The titles of the lanes or columns.
    const QList<Text> &header() const { return m_header; }
    qreal headerHeight() const { return m_headerHeight; }

    /// The height of a row with one line.
    qreal rowHeight() const { return m_rowHeight; }
    /// From the bottom of the header. The index after the last row is allowed.
    qreal rowTop(int row) const { return m_rowTops[row]; }
    qreal height() const { return m_headerHeight + m_rowTops.constLast(); }
    Row row(int index) const { return layOutRow(m_trace.rows[index]); }
    /// The index after the last row that fits into `height` from `first` on. At least one row does.
    int endOfRows(int first, qreal height) const;

private:
    void placeColumns();
    void placeLanes();
    void placeThinLanes();
    void placeHeader();
    void placeShortTitles();
    void placeKeyToShortTitles(qreal left);
    qreal captionX(const TraceRow &row) const;
    bool namesActor(const TraceRow &row) const;
    /// Whether the database and the services have their own room on the right.
    bool hasStoreLanes() const { return !m_isThin && m_columnCount == 0; }
    QRectF changeBox(const TraceRow &row) const;
    QList<Text> textsOf(const TraceRow &row) const;
    bool isShort(const TraceRow &row) const;
    Row layOutRow(const TraceRow &row) const;

    RunTrace m_trace;
    TraceFont m_font;
    qreal m_width, m_rowHeight;
    int m_columnCount;
    bool m_isThin;
    bool m_namesActors = false; ///< Thin lanes cannot tell several processes apart.
    qreal m_actorWidth = 0;
    QList<qreal> m_laneX, m_laneWidths;
    QList<qreal> m_columnTextX;
    QList<Text> m_header;
    qreal m_headerHeight = 0;
    QList<qreal> m_rowTops;
};

} // namespace retrylab
