#pragma once

#include "model/history/timeline.h"
#include "views/timeline/messageanimation.h"
#include "views/timeline/model/forecast.h"
#include "views/timeline/scene.h"
#include "views/timeline/scenepainter.h"
#include "widgets/accessibleitemlist.h"

#include <QFrame>
#include <QTimer>

#include <optional>

class QToolButton;

namespace retrylab {

class SceneScroller;
struct DiagramData;

/// The diagram of a run. See layOutTimeline() for its kinds. If it does not fit, a finished run is folded and any other scrolls.
class TimelineView final : public QFrame, public AccessibleItemList
{
    Q_OBJECT
public:
    explicit TimelineView(QWidget *parent = nullptr);

    /// Starts over. The timeline is not owned and may be null.
    void setTimeline(const Timeline *timeline);
    /// The same for a run without a timeline.
    void setData(const DiagramData *run);
    /// Call after events were appended to the timeline. The position follows them if it was at the end.
    void eventsAppended();
    /// Shows the state after the first `count` events. Later events are hidden.
    void setPosition(qsizetype count);
    qsizetype position() const { return m_position; }
    qsizetype eventCount() const { return m_eventCount; }
    /// Client -1 clears the highlight, and `tryNo` 0 highlights every attempt of the client.
    void setHighlightedAttempt(int client, int tryNo);
    /// With many requests: shows the sequence diagram of one, by its number in the assessment. -1 shows all requests.
    void openRequest(int request);
    /// The request whose sequence diagram is shown, or -1. See SlideOptions::request.
    int openedRequest() const { return m_openedRequest; }
    /// Opens and selects it, as a click does. Returns false if the run has no such request.
    bool pickRequest(int request);
    void setTrafficOptions(const TrafficOptions &options);
    /// Whether messages visibly travel along their arrows when the position advances by a step.
    void setAnimated(bool animated) { m_animation.setEnabled(animated); }
    bool isAnimating() const { return m_animation.isRunning(); }
    /// Folds an unfinished run as if it had ended, because no more events will come.
    void setFinal(bool isFinal);
    /// Points out the latest event to an audience.
    void setPointing(bool pointing);
    /// The events that a presented run is expected to have. While it has them, its diagram is laid out once and then revealed.
    /// For a run with many requests, only their number matters.
    void setExpectedRun(const QList<Event> &events, qsizetype requests);
    /// Makes tooltips say that a message can be dropped, duplicated or delayed.
    void offerMessageFaults() { m_offersMessageFaults = true; }
    /// The title of the database lane.
    void setFileName(const QString &name);

    /// The diagram as it is painted.
    const Scene &scene() const;
    /// The same moment and request for a figure: without controls or later events, and wrapped instead of folded.
    Scene figureScene(const SceneFont &font, qreal width) const;
    /// Has the highlighted attempt.
    const SceneState &selection() const { return m_state; }
    /// Converts a point of the scene to widget coordinates.
    QPointF mapFromScene(const QPointF &point) const;

    /// The items are the start, each event, each request of a run with many, and their counts.
    int itemCount() const override;
    int currentItem() const override;
    QString itemText(int place) const override;

    QSize sizeHint() const override { return QSize(40, 20) * fontMetrics().height(); }
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void positionPicked(qsizetype count);
    /// The user selected an attempt, or a whole request (`tryNo` 0), or cleared the selection (`client` -1).
    void attemptPicked(int client, int tryNo);
    /// With many requests, this replaces attemptPicked(). -1 clears the selection.
    void requestPicked(int request);
    void killRequested(int worker);

protected:
    bool event(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void mousePressEvent(QMouseEvent *event) override;
    void mouseMoveEvent(QMouseEvent *event) override;
    void wheelEvent(QWheelEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    const TimelineModel &model() const;
    const Forecast *forecast() const;
    QRectF diagramRect() const;
    bool isBeforeFirstRun() const;
    bool hasEnded() const;
    SceneOptions sceneOptions() const;
    Scene layOut(const SceneFont &font, const SceneOptions &options) const;
    SceneState sceneState() const;
    /// Converts widget coordinates to pixels of the scene.
    QPointF scenePixel(const QPointF &point) const;
    qsizetype steppedPosition(qsizetype position, int steps) const;
    void unfold(int event);
    void invalidate();
    void setNeededHeight(int height);
    void pickPosition(qsizetype count);
    void pickAttempt(int client, int tryNo);
    /// -1 shows all requests.
    void pickRow(int row);
    bool handleRowKey(int key);
    bool hasManyRequests() const { return m_timeline && TimelineModel::hasManyRequests(m_timeline->experiment()); }
    void retranslate();
    QString toolTipAt(const QPointF &point) const;

    const Timeline *m_timeline = nullptr;
    const DiagramData *m_data = nullptr;
    QList<Event> m_expectedEvents;
    qsizetype m_expectedRequests = 0;
    qsizetype m_eventCount = 0;
    qsizetype m_position = 0;
    // These are brought up to date on demand, so that a hidden view costs nothing.
    mutable TimelineModel m_model;
    mutable std::optional<std::unique_ptr<Forecast>> m_forecast; ///< Unset if it is out of date.
    mutable std::optional<Scene> m_scene;
    mutable QSize m_sceneSize;
    mutable bool m_scrollsToPosition = false; ///< When the scene is next used.
    SceneScroller *m_scroller;
    QToolButton *m_refold;
    bool m_isFinal = false;
    bool m_isUnfolded = false; ///< Until the position returns to the end.
    int m_neededHeight = 0;    ///< For full-size text in a run with many lanes. It does not shrink during a run.
    SceneFont m_font;
    SceneState m_state;
    QString m_fileName;
    TrafficOptions m_traffic;
    bool m_offersMessageFaults = false;
    int m_openedRequest = -1;
    bool m_isRowFocused = false; ///< Screen readers are on the current row, not on the position.
    bool m_isDragging = false;
    bool m_isPointing = false;
    MessageAnimation m_animation{*this, [this]() -> const Scene & { return scene(); }};
    QTimer m_refresh; ///< Limits repainting while events arrive faster than anyone can read.
};

} // namespace retrylab
