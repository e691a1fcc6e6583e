#pragma once

#include "views/timeline/overviewview.h"
#include "views/timeline/timelineview.h"
#include "views/trace/traceview.h"

#include <QScrollBar>
#include <QTest>

#include <algorithm>

namespace retrylab {

/// Reads and operates the trace of a TimelineView, as a user does.
class TraceReader
{
public:
    explicit TraceReader(const TimelineView *timeline) : m_timeline(*timeline) {}

    TraceView &view() const { return m_timeline.traceView(); }
    QList<TraceRow> rows() const { return view().trace().rows; }

    /// Every row, as a screen reader gets it.
    QStringList texts() const
    {
        QStringList all;
        for (int row = 0; row < view().itemCount(); ++row)
            all << view().itemText(row);
        return all;
    }
    QString text() const { return texts().join(u'\n'); }
    QString currentText() const { return view().itemText(view().currentItem()); }
    /// The first row whose text contains `part`, or -1.
    int rowWith(const QString &part) const
    {
        const QStringList all = texts();
        return int(all.indexOf(all.filter(part).value(0)));
    }
    QStringList captions() const
    {
        QStringList all;
        for (const TraceRow &row : rows())
            all << row.caption;
        return all;
    }
    QStringList laneTitles() const
    {
        QStringList titles;
        for (const TraceLane &lane : view().trace().lanes)
            titles << lane.title;
        return titles;
    }

    /// It is neither scrolled away nor clipped by a parent.
    bool isInView(int row) const
    {
        const auto [first, end] = view().visibleRows();
        return first <= row && row < end &&
               QRectF(view().viewport()->visibleRegion().boundingRect()).contains(view().rowRect(row));
    }
    /// The first highlighted row is in view, or else the last row.
    bool showsResult() const
    {
        const int highlighted = view().trace().firstHighlightedRow();
        return isInView(highlighted >= 0 ? highlighted : view().itemCount() - 1);
    }

    void press(Qt::Key key) const { QTest::keyClick(&view(), key); }
    /// To the moment before the first row.
    void rewindToStart() const
    {
        press(Qt::Key_Home);
        press(Qt::Key_Up);
    }
    /// Scrolls to the row first.
    void clickRow(int row) const
    {
        QVERIFY(row >= 0 && row < view().itemCount());
        if (const auto [first, end] = view().visibleRows(); row < first || row >= end)
            view().verticalScrollBar()->setValue(row);
        QTest::mouseClick(view().viewport(), Qt::LeftButton, {}, view().rowRect(row).center().toPoint());
    }

    /// The cells of the requests in the overview.
    QList<SceneShape> cells() const
    {
        QList<SceneShape> found = m_timeline.overview().scene().shapes;
        found.removeIf([](const SceneShape &shape) { return shape.source.row < 0; });
        return found;
    }
    void clickShape(const SceneShape &shape) const
    {
        OverviewView &overview = m_timeline.overview();
        QTest::mouseClick(&overview, Qt::LeftButton, {}, overview.mapFromScene(shape.bounds().center()).toPoint());
    }

private:
    const TimelineView &m_timeline;
};

} // namespace retrylab
