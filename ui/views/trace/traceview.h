#pragma once

#include "views/trace/tracepainter.h"
#include "widgets/accessibleitemlist.h"

#include <QAbstractScrollArea>

#include <functional>
#include <optional>

namespace retrylab {

/// Shows a trace. It scrolls by whole rows, keeps the current row in view, and says how many rows are above and below.
class TraceView final : public QAbstractScrollArea, public AccessibleItemList
{
    Q_OBJECT

public:
    explicit TraceView(QWidget *parent = nullptr);

    /// `eventCount` is the position at its end. A finished trace that does not fit opens at its first highlighted row.
    void setTrace(const RunTrace &trace, qsizetype eventCount, bool isFinished);
    /// Moves the cursor to the last row that has happened by then.
    void setPosition(qsizetype position);
    /// For an audience: the text is as large as the rows of `expected` allow, and keeps its place while they appear.
    void setPresented(const std::optional<RunTrace> &expected);
    /// Client -1 is none, and attempt 0 is all of the client's.
    void setSelectedAttempt(int client, int attempt);
    /// Marks the first row with this event or a later one. -1: none.
    void setFirstDifference(int event);
    void setToolTips(std::function<QString(const TraceRow &)> toolTips) { m_toolTips = std::move(toolTips); }

    /// A widget below the last row, which scrolls with the rows and gets its heightForWidth(). The view adopts it. Call this
    /// again when its content has changed, and with null to hide it.
    void setFooter(QWidget *footer);
    /// Scrolls to its end.
    void revealFooter();

    const RunTrace &trace() const { return m_trace; }
    const TraceState &state() const { return m_state; }
    const TraceLayout &traceLayout() const;
    /// The first row in view, and the index after the last.
    std::pair<int, int> visibleRows() const;
    /// In the viewport.
    QRectF rowRect(int row) const;
    /// "3 rows above · 8 rows below · explanation below". Empty if all are in view.
    QString hiddenRowsText() const;

    int itemCount() const override { return int(m_trace.rows.size()); }
    int currentItem() const override { return m_currentRow; }
    QString itemText(int row) const override { return m_trace.rows.value(row).text(); }
    QRect itemRect(int row) const override;

    QSize minimumSizeHint() const override { return QSize(12, 4) * fontMetrics().height(); }

Q_SIGNALS:
    void positionPicked(qsizetype position);
    /// Enter was pressed on a row. Client -1 clears the selection.
    void attemptPicked(int client, int attempt);

protected:
    void scrollContentsBy(int dx, int dy) override;
    bool viewportEvent(QEvent *event) override;
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    bool isAtEnd() const { return m_state.position >= m_eventCount; }
    qreal traceWidth() const;
    /// The height for the rows, without the header and the line that counts the hidden ones.
    qreal roomForRows() const;
    TraceLayout presentedLayout(const RunTrace &expected) const;
    /// How much is scrolled away at a value of the scroll bar. Its steps are the rows, and then lines of the footer.
    qreal scrolledHeight(int value) const;
    /// The first value of the scroll bar at which everything down to `bottom` is in view.
    int valueToShow(qreal bottom) const;
    void placeFooter();
    void relayOut();
    void reveal();
    /// The index after the last row if the point is below it, and -1 if it is on no row.
    int rowAt(const QPointF &point) const;
    /// -1 is the start, and the index after the last row is the end.
    void pickRow(int row);
    void retranslate();

    RunTrace m_trace;
    std::optional<RunTrace> m_expected;
    qsizetype m_eventCount = 0;
    bool m_isFinished = false;
    TraceFont m_font;
    mutable std::optional<TraceLayout> m_layout;
    TraceState m_state;
    int m_currentRow = -1;
    int m_differingEvent = -1;
    bool m_hasPickedRow = false; ///< The user's own choice stays in view, also at the end.
    std::function<QString(const TraceRow &)> m_toolTips;
    QWidget *m_footerFrame; ///< Clips the footer to the room below the rows.
    QWidget *m_footer = nullptr;
    int m_footerHeight = 0;
};

} // namespace retrylab
