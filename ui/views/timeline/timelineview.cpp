#include "views/timeline/timelineview.h"

#include "support/i18n/duration.h"
#include "support/platform/death.h"
#include "trace/tracescope.h"
#include "views/explanation/whypanel.h"
#include "views/timeline/diagramview.h"
#include "views/timeline/overviewview.h"
#include "views/timeline/trafficgrids.h"
#include "views/trace/traceview.h"
#include "widgets/taborder.h"

#include <QKeyEvent>
#include <QScopedValueRollback>
#include <QVBoxLayout>

namespace retrylab {

namespace {
constexpr int kRefreshMs = 250;                      ///< Numbers that change more often cannot be read.
constexpr int kFastRefreshMs = 100, kFastBatch = 40; ///< For runs that deliver this many events at a time.
// In lines of text.
constexpr qreal kLargeDiagramHeight = 14.7, kSimpleDiagramHeight = 11.5, kUsualDiagramWidth = 36,
                kLeastHeightForLargeDiagram = 11, kLeastHeightForDiagram = 9;
// In font sizes. Beside the storage layers a slide has no room for the diagram, and at 1024 pixels none for larger labels.
constexpr int kLeastSlideWidth = 36, kWidthForLargeLabels = 38;
constexpr qreal kMostDiagramShare = 0.56, kMostPresentedShare = 0.5; ///< Of the view's height, if something stands below it.
} // namespace

TimelineView::TimelineView(QWidget *parent)
    : QFrame(parent), m_picture{.model = &m_model, .position = 0, .followsRun = true}, m_diagram(new DiagramView),
      m_overview(new OverviewView(m_picture)), m_trace(new TraceView)
{
    setFrameShape(QFrame::StyledPanel);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->setSpacing(0);
    layout->addWidget(m_diagram);
    layout->addWidget(m_overview, 1);
    layout->addWidget(m_trace, 1);
    layout->addStretch();
    m_overview->hide();
    m_trace->hide();
    m_trace->setToolTips([this](const TraceRow &row) { return toolTipOf(row); });

    connect(m_trace, &TraceView::positionPicked, this, [this](qsizetype count) {
        setPosition(count);
        Q_EMIT positionPicked(count);
    });
    connect(m_trace, &TraceView::attemptPicked, this, [this](int client, int tryNo) {
        setHighlightedAttempt(client, tryNo);
        Q_EMIT attemptPicked(client, tryNo);
    });
    connect(m_overview, &OverviewView::requestPicked, this, [this](int request) {
        openRequest(request);
        Q_EMIT requestPicked(request);
    });
    connect(m_diagram, &DiagramView::actionChosen, this, &TimelineView::act);
    m_refresh.setSingleShot(true);
    connect(&m_refresh, &QTimer::timeout, this, &TimelineView::invalidate);
}

void TimelineView::setTimeline(const Timeline *timeline)
{
    m_timeline = timeline;
    m_given.reset();
    m_model = TimelineModel(timeline);
    m_eventCount = m_picture.position = timeline ? timeline->events().size() : 0;
    m_picture.selectedRequest = m_picture.selectedClient = -1;
    m_wantsFolded.reset();
    m_diagram->closeMenu();
    m_trace->setSelectedAttempt(-1, 0);
    m_overview->resetHeight();
    refreshExpectation();
}

void TimelineView::setTrace(const RunTrace &trace, const QStringList &descriptions, bool hasEnded)
{
    setTimeline(nullptr);
    m_given = {trace, descriptions, hasEnded};
    m_eventCount = m_picture.position = descriptions.size();
}

void TimelineView::eventsAppended()
{
    const qsizetype count = m_timeline ? m_timeline->events().size() : 0, before = m_picture.position;
    const bool isReplaced = count == m_eventCount; // See Timeline::folded().
    m_picture.position = before == m_eventCount ? count : std::min(before, count);
    const bool wasShowing = std::exchange(m_eventCount, count) > 0 && m_timeline;
    const bool isFast = wasShowing && m_picture.position - before > kFastBatch && !m_timeline->latest().hasEnded();
    if (!wasShowing || !(isFast || isReplaced || m_timeline->isBeingWritten()))
        return invalidate();
    m_isStale = true;
    if (!m_refresh.isActive())
        m_refresh.start(isFast ? kFastRefreshMs : kRefreshMs);
}

void TimelineView::setPosition(qsizetype count)
{
    count = std::clamp<qsizetype>(count, 0, m_eventCount);
    if (std::exchange(m_picture.position, count) == count)
        return;
    if (m_isStale || m_picture.hidesLaterRows || (!m_given && m_picture.hasTrace() == m_trace->isHidden()))
        return invalidate();
    m_trace->setPosition(count);
    m_overview->refresh();
    refreshDiagram();
}

QList<qsizetype> TimelineView::rowPositions() const
{
    m_model.update();
    RunPicture whole = m_picture;
    whole.hidesLaterRows = false;
    QList<qsizetype> positions;
    for (const TraceRow &row : m_given ? m_given->trace.rows : whole.hasTrace() ? whole.trace().rows : QList<TraceRow>())
        positions << row.position();
    std::ranges::sort(positions);
    if (!positions.isEmpty())
        positions.prepend(1); // The run has started, and nothing has been sent.
    return positions;
}

QString TimelineView::describePosition(qsizetype count) const
{
    if (count <= 0 || count > m_eventCount)
        return tr("Before the run.");
    if (m_given)
        return m_given->descriptions[count - 1];
    const int row = traceView().trace().rowAt(count);
    if (m_trace->isHidden())
        return describeScore(summarizeTraffic(m_timeline->at(count)).score);
    return row < 0 ? tr("Before the first row.") : m_trace->trace().rows[row].text();
}

void TimelineView::setHighlightedAttempt(int client, int tryNo)
{
    m_trace->setSelectedAttempt(client, tryNo);
}

void TimelineView::openRequest(int request)
{
    if (std::exchange(m_picture.selectedRequest, request) == request)
        return;
    m_trace->setSelectedAttempt(-1, 0);
    refreshExpectation();
}

bool TimelineView::pickRequest(int request)
{
    if (request < 0 || !m_timeline || request >= m_timeline->latest().assessment().requestCount() ||
        !hasSeveralOperations(m_timeline->latest()))
        return false;
    Q_EMIT m_overview->requestPicked(request);
    return true;
}

void TimelineView::setQuestion(std::optional<int> request)
{
    const bool wasAsking = std::exchange(m_picture.hidesOutcomes, request.has_value());
    if (std::exchange(m_askedRequest, request.value_or(-1)) != request.value_or(-1) || wasAsking != request.has_value())
        refreshExpectation();
}

void TimelineView::setExplanation(const std::optional<Why> &why)
{
    if (std::exchange(m_why, why) == why)
        return;
    if (why && !m_explanation) {
        m_explanation = new WhyPanel(this);
        m_explanation->makeFooter();
        connect(m_explanation, &WhyPanel::focusEntered, m_trace, &TraceView::revealFooter);
    }
    if (why)
        m_explanation->show(*why);
    m_trace->setFooter(why ? m_explanation : nullptr);
    if (why)
        tabThrough(*m_explanation->layout(), m_trace);
}

int TimelineView::tracedRequest() const
{
    if (!m_timeline || !hasSeveralOperations(m_timeline->latest()))
        return -1;
    m_model.update();
    return m_picture.hasTrace() ? m_picture.tracedRequest() : -1;
}

void TimelineView::setTrafficOptions(const TrafficOptions &options)
{
    if (std::exchange(m_picture.traffic, options) != options)
        invalidate();
}

void TimelineView::setOffers(const DiagramOffers &offers)
{
    if (std::exchange(m_offers, offers) != offers && !m_isStale)
        refreshDiagram();
}

void TimelineView::setControlsShown(bool shown)
{
    m_showsControls = shown;
    invalidate();
}

void TimelineView::setCovered(bool isCovered)
{
    if (std::exchange(m_isCovered, isCovered) != isCovered)
        invalidate();
}

void TimelineView::act(const DiagramAction &action)
{
    if (action.kind == DiagramAction::Kind::Select)
        return pickClient(action.choice.index);
    if (action.kind != DiagramAction::Kind::Fold) {
        Q_EMIT actionChosen(action);
        return;
    }
    setFoldChoice(!isFolded());
}

void TimelineView::setFoldChoice(std::optional<bool> isFolded)
{
    m_wantsFolded = isFolded;
    invalidate();
}

/// Shows the trace of its current request.
void TimelineView::pickClient(int client)
{
    const Moment now = m_timeline->at(position());
    if (!now.experiment().sharedRequest && pickRequest(now.assessment().indexOf(now.clients().value(client).request)))
        return;
    m_picture.selectedClient = client;
    refreshExpectation();
    Q_EMIT m_trace->attemptPicked(client, 0);
}

void TimelineView::setPresented(bool isPresented)
{
    m_picture.hidesLaterRows = isPresented;
    m_overview->resetHeight();
    refreshExpectation();
}

void TimelineView::setExpectedRun(const Recording &run, qsizetype requests)
{
    m_expectedRequests = requests;
    m_expectedRun.start(run.experiment);
    for (const Event &event : run.events)
        m_expectedRun.append(event);
    refreshExpectation();
}

void TimelineView::setFileName(const QString &name)
{
    if (std::exchange(m_picture.traceOptions.fileName, name) != name)
        refreshExpectation();
}

void TimelineView::refreshExpectation()
{
    const bool isPresented = m_picture.hidesLaterRows;
    RunTrace trace;
    m_picture.expectedRequest = -1;
    if (isPresented && m_timeline && !m_expectedRun.events().isEmpty()) {
        TimelineModel model(&m_expectedRun);
        model.update();
        const RunPicture expected{.model = &model,
                                  .selectedRequest = m_picture.selectedRequest,
                                  .selectedClient = m_picture.selectedClient,
                                  .traceOptions = {.fileName = m_picture.traceOptions.fileName, .hasFixedColumns = true}};
        trace = expected.hasTrace() ? expected.trace() : RunTrace();
        m_picture.expectedRequest = expected.tracedRequest();
        m_overview->reserveHeight(expected);
    }
    if (m_askedRequest >= 0 && std::exchange(m_picture.expectedRequest, m_askedRequest) != m_askedRequest &&
        !trace.requests.contains(m_askedRequest))
        trace = {};
    m_picture.traceOptions.reservedLanes = trace.lanes;
    m_trace->setPresented(isPresented ? std::optional(trace) : std::nullopt);
    m_overview->setPresented(isPresented, m_expectedRequests);
    invalidate();
}

/// Several changes in a row cause one refresh, which comes before the next paint.
void TimelineView::invalidate()
{
    m_isStale = true;
    m_refresh.stop();
    QMetaObject::invokeMethod(
        this, [this] { isVisible() ? refresh() : void(); }, Qt::QueuedConnection);
}

/// Showing or hiding a part can resize this view. The refresh that a resize asks for then waits for this one to end.
void TimelineView::refresh() const
{
    if (m_isRefreshing || !std::exchange(m_isStale, false))
        return;
    const QScopedValueRollback isRefreshing(m_isRefreshing, true);
    m_model.update();
    const bool hasTrace = !showsOnlyDiagram() && (m_given || m_picture.hasTrace()), hadFocus = m_trace->hasFocus();
    const bool keepsFocus = hadFocus && m_eventCount == 0 && !showsOnlyDiagram(); // Until the first event of a new run.
    if (std::exchange(m_picture.hasLargeDiagram, m_hasDiagram && !isFolded()) != m_picture.hasLargeDiagram)
        m_overview->resetHeight();
    m_overview->setVisible(!m_given && !showsOnlyDiagram() && m_picture.hasOverview());
    m_overview->refresh();
    refreshDiagram();
    if (hadFocus && !hasTrace && !keepsFocus)
        m_overview->isHidden() ? m_diagram->setFocus() : m_overview->setFocus();
    m_trace->setVisible(hasTrace || keepsFocus);
    m_trace->setPosition(position());
    m_trace->setTrace(m_given    ? m_given->trace
                      : hasTrace ? m_picture.trace()
                                 : RunTrace(),
                      m_picture.hidesLaterRows ? position() : m_eventCount, showsEnd());
    layout()->activate();
}

bool TimelineView::showsEnd() const
{
    if (m_given)
        return m_given->hasEnded;
    return m_model.hasEnded() && (!m_picture.hidesLaterRows || position() == m_eventCount);
}

/// At the verdict it would repeat the trace, unless a delayed message can still be delivered.
bool TimelineView::isFolded() const
{
    if (m_isCovered || m_picture.isBeforeFirstRun())
        return false;
    const bool isOver = showsEnd() && std::ranges::none_of(m_timeline->latest().onTheWay(), &Moment::OnItsWay::isHeld);
    return m_wantsFolded.value_or(isOver || height() < kLeastHeightForLargeDiagram * fontMetrics().height());
}

bool TimelineView::showsDiagram() const
{
    if (!m_hasDiagram || m_given)
        return false;
    if (showsOnlyDiagram() || m_picture.isBeforeFirstRun())
        return true;
    return hasRoomForDiagram();
}

bool TimelineView::hasRoomForDiagram() const
{
    const qreal em = fontMetrics().height();
    const bool isOfOtherProgram = m_model.experiment().clients == 0;
    const bool isIllegible = m_picture.hidesLaterRows && width() < kLeastSlideWidth * fontInfo().pixelSize();
    return !isOfOtherProgram && !isIllegible && height() >= kLeastHeightForDiagram * em;
}

void TimelineView::refreshDiagram() const
{
    const bool isOnlyForKeys = !m_showsControls && isFolded(); // An audience cannot read the folded line, but F7 uses it.
    m_diagram->setVisible(showsDiagram() && !isOnlyForKeys);
    if (!showsDiagram())
        return;
    const SystemDiagram diagram = m_picture.diagram();
    const bool hasRun = !m_picture.isBeforeFirstRun();
    m_diagram->setDiagram(m_isCovered ? diagram.covered() : diagram,
                          {.offers = m_offers,
                           .selectedClient = m_isCovered ? -1 : m_picture.tracedClient(),
                           .isFolded = isFolded(),
                           .canFold = hasRun && !m_isCovered,
                           .showsControls = m_showsControls,
                           .isPresented = m_picture.hidesLaterRows,
                           .fillsSlide = showsOnlyDiagram() && width() >= kWidthForLargeLabels * fontInfo().pixelSize()},
                          m_isAnimated);
    m_diagram->setWantedHeight(m_diagram->isFolded() ? m_diagram->foldedHeight() : largeHeightOf(diagram));
}

/// An audience sees a small run on the diagram, and its trace only at the end.
bool TimelineView::showsOnlyDiagram() const
{
    if (m_isCovered)
        return true;
    if (!m_hasDiagram || m_given || !m_picture.hidesLaterRows)
        return false;
    return position() <= 1 || (hasRoomForDiagram() && !isFolded() && !m_picture.hasOverview());
}

int TimelineView::largeHeightOf(const SystemDiagram &diagram) const
{
    const qreal em = fontMetrics().height(), room = contentsRect().height();
    const bool isPresented = m_picture.hidesLaterRows;
    if (isPresented && showsOnlyDiagram())
        return int(room);
    const bool isSimple = diagram.clients.size() == 1 && diagram.services.isEmpty();
    const qreal usual = (isSimple ? kSimpleDiagramHeight : kLargeDiagramHeight) * std::max(em, width() / kUsualDiagramWidth);
    const qreal share = isPresented ? kMostPresentedShare : kMostDiagramShare;
    return int(std::min(usual, m_isCovered || m_picture.isBeforeFirstRun() ? room : room * share));
}

DiagramView &TimelineView::diagramView() const
{
    refresh();
    return *m_diagram;
}

TraceView &TimelineView::traceView() const
{
    refresh();
    return *m_trace;
}

OverviewView &TimelineView::overview() const
{
    refresh();
    return *m_overview;
}

RunPicture TimelineView::figurePicture() const
{
    m_model.update();
    RunPicture picture = m_picture;
    picture.expectedRequest = m_picture.tracedRequest();
    picture.hidesLaterRows = true;
    picture.hasLargeDiagram = false;
    picture.traceOptions.reservedLanes.clear();
    return picture;
}

std::optional<RunTrace> TimelineView::figureTrace() const
{
    if (!m_given)
        return figurePicture().hasTrace() ? std::optional(figurePicture().trace()) : std::nullopt;
    RunTrace trace = m_given->trace;
    trace.rows.resize(trace.rowAt(position()) + 1);
    return trace;
}

Scene TimelineView::figureOverview(const SceneFont &font, qreal width) const
{
    return m_given ? Scene() : figurePicture().overview(font, {.size = {width, 0}});
}

QString TimelineView::toolTipOf(const TraceRow &row) const
{
    if (m_given || !m_timeline || row.lastEvent >= m_timeline->events().size() || row.count > 1)
        return m_given ? m_given->descriptions.value(row.event) : QString();
    const Event &event = m_timeline->events()[row.kind == TraceRow::Kind::Reply ? row.lastEvent : row.event];
    QString text = row.text() + u'\n' + tr("Lab time: %1").arg(durationText(event.labMs));
    if (const qint64 pid = m_timeline->latest().workers().value(event.worker).pid; pid > 0 && pid != event.worker + 1)
        text += u'\n' + tr("Process ID: %1").arg(pid); // See masked().
    if (event.kind == EventKind::Killed && !event.powerCut)
        text += u'\n' + tr("Cause of exit: %1").arg(deathText(event.signal));
    return text;
}

QSize TimelineView::minimumSizeHint() const
{
    return (QSize(14, 8) * fontMetrics().height()).expandedTo(QFrame::minimumSizeHint());
}

bool TimelineView::event(QEvent *event)
{
    if (event->type() == QEvent::Show)
        refresh();
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange ||
        (event->type() == QEvent::Resize && m_picture.hidesLaterRows))
        refreshExpectation();
    if (event->type() == QEvent::Resize) {
        invalidate();
        refresh();
    }
    return QFrame::event(event);
}

void TimelineView::keyPressEvent(QKeyEvent *event)
{
    if (openedRequest() >= 0 && (event->key() == Qt::Key_Escape || event->key() == Qt::Key_Backspace))
        Q_EMIT m_overview->requestPicked(-1);
    else
        event->ignore();
}

} // namespace retrylab
