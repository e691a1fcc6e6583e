#pragma once

#include "timeline/timelinegeometry.h"
#include "widgets/accessibleitemlist.h"

#include <QAbstractScrollArea>
#include <QTimer>

#include <optional>

namespace retrylab {

/// The space-time diagram of a run: who sent what to whom in which order, what died and what the file held.
class TimelineView : public QAbstractScrollArea, public AccessibleItemList
{
    Q_OBJECT
public:
    explicit TimelineView(QWidget *parent = nullptr);

    /// Starts over. Not owned; may be null.
    void setTimeline(const Timeline *timeline);
    /// Call it after events were appended to the timeline. Follows them if the newest one was looked at.
    void eventsAppended();
    /// The moment that is looked at: after the first count events.
    void setPosition(qsizetype count);
    qsizetype position() const { return m_position; }
    /// For a run that shares a clock with another: where its events stand, and the least width of the lanes' titles, so that both
    /// begin at the same place.
    void share(const SlotColumns &columns, qreal titles);
    qreal wantedTitles() const { return m_titles; }
    qreal xOfColumn(int column) const { return scrolledX() + column * m_geometry.slotWidth; }
    int columnAt(qreal x) const { return int(std::floor((x - scrolledX()) / m_geometry.slotWidth)); }
    /// Marks the present event as with a pointer, for an audience.
    void setPointing(bool pointing);
    /// The title of the file's lane.
    void setFileName(const QString &name);
    /// Without one, nothing can be run; while there is nothing to see, the words say so.
    void setHasFile(bool has);

    const TimelineLayout &timelineLayout() const { return m_layout; }
    const TimelineGeometry &geometryOfSlots() const { return m_geometry; }
    /// Where an event is, in the viewport.
    QPointF pointOf(qsizetype event) const;
    static constexpr qreal zoomStep = 1.25;
    /// Wider or narrower slots around a point of the viewport.
    void zoom(qreal factor, qreal around);
    /// The whole run in the width of the view, while it stays readable.
    void zoomToFit();

    /// Before the run, then after each event.
    int itemCount() const override { return int(m_known) + 1; }
    int currentItem() const override { return int(m_position); }
    QString itemText(int place) const override;

    QSize sizeHint() const override { return QSize(40, 20) * fontMetrics().height(); }
    /// A client, two workers and the file are in view together, and so is a service.
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void positionPicked(qsizetype count);

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;
    void scrollContentsBy(int dx, int dy) override;
    void changeEvent(QEvent *event) override;
    bool viewportEvent(QEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *) override {} // Ours, like the press.
    void keyPressEvent(QKeyEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;
    void focusOutEvent(QFocusEvent *event) override;

private:
    QString invitation() const;
    void retranslate();
    void measureTitles();
    /// Fits the geometry to the viewport and the scroll bars to the geometry.
    void adapt();
    void showCursor();
    void paintPresent(QPainter &painter, const QRectF &visible) const;
    void showLane();
    void pick(qsizetype count);
    void pickAt(qreal viewportX);
    int sendingAt(const QPointF &at) const;
    void describePosition();
    void updateLast();
    void updateFrom(qreal x);
    QString toolTipAt(const QPoint &at) const;
    qreal titlesWidth() const;
    bool hasFoot() const;
    qreal diagramHeight() const; ///< Without its foot.
    qreal scrolledX() const;
    qsizetype eventCount() const { return m_timeline ? m_timeline->events().size() : 0; }

    const Timeline *m_timeline = nullptr;
    TimelineLayout m_layout;
    TimelineGeometry m_geometry;
    qsizetype m_position = 0;
    qsizetype m_known = 0;   ///< Events that the view has taken in.
    qreal m_slotWidth = 0;   ///< As zoomed; 0 while it fits itself to the view.
    qreal m_titles = 0;      ///< Width of the column of titles.
    int m_measuredLanes = -1;
    SlotColumns m_columns;
    qreal m_sharedTitles = 0;
    QString m_fileName;
    bool m_hasFile = true;
    bool m_focusRing = false;
    bool m_pointing = false;
    QTimer m_lastChanged; ///< Until the last event, which tells of more than before, is painted anew.
};

} // namespace retrylab
