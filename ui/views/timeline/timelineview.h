#pragma once

#include "diagram/diagramactions.h"
#include "narration/why.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/runpicture.h"

#include <QFrame>
#include <QTimer>

namespace retrylab {

class DiagramView;
class OverviewView;
class TraceView;
class WhyPanel;

/// What happened in a run: the diagram, an overview if the run has several requests, and the trace of the selected one.
class TimelineView final : public QFrame
{
    Q_OBJECT

public:
    explicit TimelineView(QWidget *parent = nullptr);

    /// Starts over. The timeline is not owned and may be null.
    void setTimeline(const Timeline *timeline);
    const Timeline *timeline() const { return m_timeline; }
    /// The same for a run without a timeline. `descriptions` has a sentence for each event.
    void setTrace(const RunTrace &trace, const QStringList &descriptions, bool hasEnded);
    /// Call after events were appended to the timeline. The position follows them if it was at the end.
    void eventsAppended();

    /// Moves the cursor to the state after the first `count` events.
    void setPosition(qsizetype count);
    qsizetype position() const { return m_picture.position; }
    qsizetype eventCount() const { return m_eventCount; }
    /// Where the rows of the trace rewind to, in ascending order, including rows that are hidden. Empty without a trace.
    QList<qsizetype> rowPositions() const;
    /// The row of the trace at a position, as text. Without a trace, the counts of the run.
    QString describePosition(qsizetype count) const;

    /// Client -1 clears the highlight, and `tryNo` 0 highlights every attempt of the client.
    void setHighlightedAttempt(int client, int tryNo);
    /// Shows the trace of a request, by its number in the assessment. -1 returns to the default.
    void openRequest(int request);
    /// The request that was opened, or -1. See SlideOptions::request.
    int openedRequest() const { return m_picture.selectedRequest; }
    /// Opens and selects it, as a click does. Returns false if the run has no such request, or no other.
    bool pickRequest(int request);
    /// While a question is open, the cells show no outcome, and the trace of its request replaces the default one, unless that
    /// is -1.
    void setQuestion(std::optional<int> request);
    /// The one of several requests whose trace is shown, or -1.
    int tracedRequest() const;

    void setTrafficOptions(const TrafficOptions &options);
    /// What the user may do on the diagram, at the current position.
    void setOffers(const DiagramOffers &offers);
    /// A slide hides the diagram's buttons. Its keys still work.
    void setControlsShown(bool shown);
    /// Shows only what the clients know.
    void setCovered(bool isCovered);
    void setAnimated(bool isAnimated) { m_isAnimated = isAnimated; }
    /// By default, the diagram folds at the verdict. Another run returns to that.
    void setFoldChoice(std::optional<bool> isFolded);
    std::optional<bool> foldChoice() const { return m_wantsFolded; }
    void omitDiagram() { m_hasDiagram = false; }
    /// For an audience, the text is large, and the rows after the position are hidden.
    void setPresented(bool isPresented);
    /// The run that a presented one is expected to become. Its rows and its `requests` cells keep their room from the start.
    void setExpectedRun(const Recording &run, qsizetype requests);
    /// Shows it under the last row of the trace, or hides it.
    void setExplanation(const std::optional<Why> &why);
    /// The title of the database lane.
    void setFileName(const QString &name);

    /// The parts are up to date when they are returned. One that is not in use is hidden.
    DiagramView &diagramView() const;
    TraceView &traceView() const;
    OverviewView &overview() const;
    /// The same moment and request for a figure, without later rows.
    std::optional<RunTrace> figureTrace() const;
    Scene figureOverview(const SceneFont &font, qreal width) const;

    QSize sizeHint() const override { return QSize(40, 20) * fontMetrics().height(); }
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void positionPicked(qsizetype count);
    /// The user selected an attempt, or cleared the selection (`client` -1).
    void attemptPicked(int client, int tryNo);
    /// -1 clears the selection.
    void requestPicked(int request);
    /// Any but those that the view carries out itself: selecting and folding.
    void actionChosen(const retrylab::DiagramAction &action);

protected:
    bool event(QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void invalidate();
    void refresh() const;
    void refreshDiagram() const;
    bool isFolded() const;
    bool showsEnd() const;
    bool showsDiagram() const;
    bool hasRoomForDiagram() const;
    bool showsOnlyDiagram() const;
    int largeHeightOf(const SystemDiagram &diagram) const;
    void act(const DiagramAction &action);
    void pickClient(int client);
    void refreshExpectation();
    RunPicture figurePicture() const;
    QString toolTipOf(const TraceRow &row) const;

    const Timeline *m_timeline = nullptr;
    mutable TimelineModel m_model; ///< It catches up on demand, so that a hidden view costs nothing.
    mutable RunPicture m_picture;
    qsizetype m_eventCount = 0;

    struct GivenTrace
    {
        RunTrace trace;
        QStringList descriptions;
        bool hasEnded = true;
    };
    std::optional<GivenTrace> m_given;

    Timeline m_expectedRun;
    qsizetype m_expectedRequests = 0;
    int m_askedRequest = -1;
    DiagramOffers m_offers;
    std::optional<bool> m_wantsFolded;
    bool m_hasDiagram = true, m_showsControls = true, m_isCovered = false, m_isAnimated = false;
    mutable bool m_isStale = true;
    mutable bool m_isRefreshing = false;
    DiagramView *m_diagram;
    OverviewView *m_overview;
    TraceView *m_trace;
    std::optional<Why> m_why;
    WhyPanel *m_explanation = nullptr; ///< Created on first use.
    QTimer m_refresh;                  ///< Limits the updates while events arrive faster than anyone can read.
};

} // namespace retrylab
