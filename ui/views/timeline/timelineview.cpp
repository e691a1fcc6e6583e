#include "views/timeline/timelineview.h"

#include "narration/eventtext.h"
#include "views/timeline/requestlabels.h"
#include "views/timeline/scenescroller.h"
#include "views/timeline/sequencefit.h"
#include "views/timeline/timelinescene.h"
#include "views/timeline/trafficdiagram.h"
#include "views/timeline/trafficgrids.h"
#include "widgets/theme.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QLocale>
#include <QMouseEvent>
#include <QPainter>
#include <QToolButton>
#include <QToolTip>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {
constexpr int kEventsPerPage = 10;
constexpr int kRefreshMs = 250;                      ///< Numbers that change more often cannot be read.
constexpr int kFastRefreshMs = 100, kFastBatch = 40; ///< For runs that deliver this many events at a time.
constexpr qreal kUsualViewWidth = 44;                ///< In lines of text. A wider view enlarges the diagram.
constexpr qreal kMaxViewScale = 1.4;
constexpr qreal kMinPresentedScale = 0.7; ///< A presentation's text is at least half as large again as the usual one.
constexpr qreal kSmallerTextScale = 0.8;  ///< For an audience, in a race or beside another picture.
} // namespace

TimelineView::TimelineView(QWidget *parent)
    : QFrame(parent), m_scroller(new SceneScroller(this)), m_refold(new QToolButton(this)), m_font(font())
{
    setFrameShape(QFrame::StyledPanel);
    setFocusPolicy(Qt::StrongFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    setMouseTracking(true);
    m_refold->hide();
    connect(m_refold, &QToolButton::clicked, this, [this] {
        m_isUnfolded = false;
        setFocus();
        invalidate();
    });
    m_refresh.setSingleShot(true);
    connect(&m_refresh, &QTimer::timeout, this, &TimelineView::invalidate);
    retranslate();
}

void TimelineView::setTimeline(const Timeline *timeline)
{
    m_timeline = timeline;
    m_data = nullptr;
    m_model = TimelineModel(timeline);
    m_forecast.reset();
    m_eventCount = m_position = timeline ? timeline->events().size() : 0;
    m_state = {};
    m_openedRequest = -1;
    m_isRowFocused = m_isUnfolded = false;
    m_animation.stop();
    setNeededHeight(0);
    invalidate();
}

void TimelineView::setData(const DiagramData *run)
{
    setTimeline(nullptr);
    m_data = run;
    m_eventCount = m_position = run->events.size();
    invalidate();
}

void TimelineView::eventsAppended()
{
    const qsizetype count = m_timeline ? m_timeline->events().size() : 0;
    m_forecast.reset();
    if (count == m_eventCount && count > 0) { // The last event was replaced: see Timeline::folded().
        if (!m_refresh.isActive())
            m_refresh.start(kRefreshMs);
        return;
    }
    const qsizetype before = m_position;
    m_position = m_position == m_eventCount ? count : std::min(m_position, count);
    const bool wasShowing = std::exchange(m_eventCount, count) > 0;
    if (wasShowing && m_timeline && m_timeline->isBeingWritten()) {
        if (!m_refresh.isActive())
            m_refresh.start(kRefreshMs);
        return;
    }
    if (hasManyRequests() && hasEnded()) // The picture of the system is gone.
        setNeededHeight(0);
    if (wasShowing && m_position - before > kFastBatch && hasManyRequests() && !hasEnded()) {
        m_scene.reset();
        if (!m_refresh.isActive())
            m_refresh.start(kFastRefreshMs);
        return;
    }
    invalidate();
    m_animation.follow(before, m_position);
}

void TimelineView::setPosition(qsizetype count)
{
    count = std::clamp<qsizetype>(count, 0, m_eventCount);
    if (count == m_position)
        return;
    const qsizetype before = std::exchange(m_position, count);
    const SceneAnchor *anchor = m_scene ? m_scene->anchorAt(count) : nullptr;
    const bool unfolds = count < m_eventCount && (m_isUnfolded || (!forecast() && (!m_scene || (anchor && anchor->isFold))));
    if (std::exchange(m_isUnfolded, unfolds) != unfolds || (m_scene && m_scene->followsPosition))
        m_scene.reset();
    m_scrollsToPosition = true;
    setAccessibleDescription(itemText(int(m_position)));
    update();
    m_animation.follow(before, m_position);
}

void TimelineView::setHighlightedAttempt(int client, int tryNo)
{
    if (hasManyRequests())
        return;
    m_state.highlightedClient = client;
    m_state.highlightedTry = tryNo;
    update();
}

void TimelineView::openRequest(int request)
{
    if (request == m_openedRequest)
        return;
    m_openedRequest = request;
    m_isRowFocused = false;
    invalidate();
}

bool TimelineView::pickRequest(int request)
{
    if (request < 0 || !model().hasManyRequests() || request >= model().requests().rows().size())
        return false;
    pickRow(request);
    return true;
}

void TimelineView::setTrafficOptions(const TrafficOptions &options)
{
    if (std::exchange(m_traffic, options) != options)
        invalidate();
}

void TimelineView::setPointing(bool pointing)
{
    m_isPointing = pointing;
    invalidate();
}

void TimelineView::setExpectedRun(const QList<Event> &events, qsizetype requests)
{
    m_expectedRequests = requests;
    m_expectedEvents = events;
    m_forecast.reset();
    invalidate();
}

const Forecast *TimelineView::forecast() const
{
    if (!m_forecast)
        m_forecast = m_timeline && !m_expectedEvents.isEmpty() && !hasManyRequests() ? Forecast::of(*m_timeline, m_expectedEvents)
                                                                                     : nullptr;
    return m_forecast->get();
}

void TimelineView::setFileName(const QString &name)
{
    if (std::exchange(m_fileName, name) != name)
        invalidate();
}

const TimelineModel &TimelineView::model() const
{
    m_model.update();
    return m_model;
}

QRectF TimelineView::diagramRect() const
{
    const qreal margin = m_font.em() * 0.4;
    return QRectF(contentsRect()).adjusted(margin, margin, -margin, -margin);
}

/// Opening a file leaves one plain mark, for its rows.
bool TimelineView::isBeforeFirstRun() const
{
    if (m_eventCount == 0 || !m_timeline || m_timeline->experiment().clients > 0)
        return m_eventCount == 0;
    const QList<Mark> &marks = model().marks().marks();
    return marks.size() == 1 && marks.constFirst().tone == Tone::Plain;
}

void TimelineView::setFinal(bool isFinal)
{
    if (std::exchange(m_isFinal, isFinal) != isFinal)
        invalidate();
}

bool TimelineView::hasEnded() const
{
    if (m_data)
        return m_data->hasEnded;
    return !m_timeline || m_isFinal || (m_timeline->latest().hasEnded() && m_timeline->experiment().clients > 0);
}

SceneOptions TimelineView::sceneOptions() const
{
    const QSizeF room = diagramRect().size().expandedTo({1, 1});
    const bool isRace = m_timeline && m_timeline->experiment().clients > 1 && !hasManyRequests();
    const bool isSecondary = 2 * width() < window()->width();
    const qreal audiencePixels = std::min(window()->width() / 64.0, window()->height() / 36.0); // 20 at 1280 by 720.
    const qreal wantedScale = audiencePixels * (isRace || isSecondary ? kSmallerTextScale : 1) / fontInfo().pixelSize();
    return {.size = room,
            .position = m_position,
            .fileName = m_fileName,
            .maxScale = std::clamp(room.width() / (m_font.em() * kUsualViewWidth), 1.0, kMaxViewScale),
            .isInteractive = true,
            .minScale = m_isPointing ? kMinPresentedScale : 1,
            .traffic = m_traffic,
            .keepsTransactionsWhole = m_isPointing,
            .overflow = m_isUnfolded ? Overflow::Scroll
                        : forecast() ? Overflow::Fold
                        : hasEnded() ? Overflow::FoldOrScroll
                                     : Overflow::Scroll,
            .isRevealed = forecast() != nullptr,
            .wantedScale = m_isPointing ? wantedScale : 0,
            .expectedRequests = m_expectedRequests};
}

Scene TimelineView::layOut(const SceneFont &font, const SceneOptions &options) const
{
    if (isBeforeFirstRun())
        return layOutSystem(font, options);
    if (!m_data)
        return layOutTimeline(model(), font, options, openedRequest());
    const auto build = [&](StepDetail detail) {
        Sequence sequence = m_data->diagram(detail);
        sequence.revealed = options.isRevealed ? std::optional(options.position) : std::nullopt;
        return QList{sequence};
    };
    return fitSequences(build, font, options).value(0).scene;
}

const Scene &TimelineView::scene() const
{
    if (!m_scene || m_sceneSize != size()) {
        m_sceneSize = size();
        m_scene = forecast() ? layOutTimeline(forecast()->model(), m_font, sceneOptions()) : layOut(m_font, sceneOptions());
        m_scene->truncate(m_eventCount);
        m_scroller->setScene(*m_scene, diagramRect().width());
        m_scrollsToPosition = true;
    }
    if (std::exchange(m_scrollsToPosition, false)) {
        m_refold->setVisible(m_isUnfolded && m_position == m_eventCount);
        if (!m_refold->isHidden()) {
            m_refold->adjustSize();
            m_refold->move(contentsRect().right() - m_refold->width(), contentsRect().top());
        }
        const bool showsCause = m_position == m_eventCount && hasEnded() && m_scene->causeEvent >= 0;
        const SceneAnchor *anchor = m_scene->anchorAt(showsCause ? m_scene->causeEvent + 1 : m_position);
        m_scroller->reveal(anchor ? anchor->point.x() * m_scene->scale : 0, showsCause ? 0.3 : 0.6, m_position == m_eventCount);
    }
    return *m_scene;
}

SceneState TimelineView::sceneState() const
{
    SceneState state = m_state;
    state.position = m_position == m_eventCount ? SceneState::end : m_position;
    return state;
}

Scene TimelineView::figureScene(const SceneFont &font, qreal width) const
{
    constexpr qreal systemHeight = 12; // In lines of text.
    SceneOptions options{.size = {width, isBeforeFirstRun() ? systemHeight * font.em() : 0},
                         .position = m_position,
                         .fileName = m_fileName,
                         .traffic = m_traffic,
                         .keepsTransactionsWhole = true,
                         .isRevealed = m_position < m_eventCount && !hasManyRequests()};
    options.traffic.canKill = false;
    Scene scene = layOut(font, options);
    scene.truncate(m_position);
    qreal bottom = 0;
    for (const SceneShape &shape : std::as_const(scene.shapes))
        bottom = std::max(bottom, shape.bounds().bottom());
    scene.size.setHeight(std::min(scene.size.height(), bottom + font.em() / 2));
    return scene;
}

QPointF TimelineView::mapFromScene(const QPointF &point) const
{
    return diagramRect().topLeft() + m_scroller->toView(point * scene().scale);
}

QPointF TimelineView::scenePixel(const QPointF &point) const
{
    return m_scroller->toScene(point - diagramRect().topLeft());
}

qsizetype TimelineView::steppedPosition(qsizetype position, int steps) const
{
    return m_data ? std::clamp<qsizetype>(position + steps, 0, m_eventCount) : model().steppedPosition(position, steps);
}

/// Shows every step, and scrolls to this event.
void TimelineView::unfold(int event)
{
    m_isUnfolded = true;
    invalidate();
    if (const SceneAnchor *anchor = scene().anchorAt(event + 1))
        m_scroller->reveal(anchor->point.x() * scene().scale, 0.3, true);
}

QSize TimelineView::minimumSizeHint() const
{
    return (QSize(14, 11) * fontMetrics().height()).expandedTo({0, m_isPointing ? 0 : m_neededHeight});
}

void TimelineView::setNeededHeight(int height)
{
    if (std::exchange(m_neededHeight, height) != height)
        updateGeometry();
}

void TimelineView::invalidate()
{
    m_scene.reset();
    setAccessibleDescription(itemText(int(m_position)));
    update();
}

void TimelineView::paintEvent(QPaintEvent *)
{
    if (const qreal missing = scene().minHeight - diagramRect().height(); missing > 0)
        setNeededHeight(std::max(m_neededHeight, height() + int(missing) + 1));
    QPainter painter(this);
    const Colors &colors = colorsOf(palette());
    painter.fillRect(contentsRect(), colors.base);
    drawFrame(&painter); // The style adds the focus ring.
    SceneState state = sceneState();
    state.showsPointer = m_isPointing && (m_position < m_eventCount || !hasEnded());
    m_animation.applyTo(state);
    painter.translate(diagramRect().topLeft());
    m_scroller->paint(painter, [&] { paintScene(painter, scene(), m_font, colors, state); });
}

bool TimelineView::event(QEvent *event)
{
    switch (event->type()) {
    case QEvent::ToolTip: {
        const auto *help = static_cast<QHelpEvent *>(event);
        QToolTip::showText(help->globalPos(), toolTipAt(scenePixel(help->pos())), this);
        return true;
    }
    case QEvent::LanguageChange: retranslate(); break;
    case QEvent::FontChange:
        m_font = SceneFont(font());
        setNeededHeight(0);
        invalidate();
        break;
    default: break;
    }
    return QFrame::event(event);
}

void TimelineView::pickPosition(qsizetype count)
{
    const bool hasMoved = count != m_position;
    m_isRowFocused = false;
    setPosition(count);
    announceCurrentItem();
    if (hasMoved)
        Q_EMIT positionPicked(m_position);
}

void TimelineView::pickAttempt(int client, int tryNo)
{
    if (hasManyRequests() || (client < 0 && m_state.highlightedClient < 0))
        return;
    setHighlightedAttempt(client, tryNo);
    Q_EMIT attemptPicked(client, tryNo);
}

void TimelineView::pickRow(int row)
{
    m_openedRequest = row;
    m_isRowFocused = row >= 0;
    invalidate();
    announceCurrentItem();
    Q_EMIT requestPicked(row);
}

void TimelineView::mousePressEvent(QMouseEvent *event)
{
    if (event->button() != Qt::LeftButton)
        return;
    const QPointF point = scenePixel(event->position());
    const SceneShape *shape = scene().shapeAt(point);
    const ShapeSource source = shape ? shape->source : ShapeSource();
    m_isDragging = false;
    if (shape && shape->kind == SceneShape::Kind::Link) {
        pickRow(-1);
    } else if (source.isFold) {
        unfold(source.event);
    } else if (source.worker >= 0) {
        Q_EMIT killRequested(source.worker);
    } else if (source.row >= 0) {
        if (source.row < model().requests().rows().size())
            pickRow(source.row);
    } else {
        m_isDragging = scene().scrollArea.isEmpty() && std::ranges::none_of(scene().anchors, &SceneAnchor::isFold);
        if (const int picked = source.pick >= 0 ? source.pick : scene().eventNear(point); picked >= 0) {
            if (m_openedRequest < 0 && scene().requestBelowCells >= 0) // Rewinding would otherwise replace the diagram.
                pickRow(scene().requestBelowCells);
            pickPosition(steppedPosition(picked + 1, 0));
        }
        pickAttempt(source.client, source.client < 0 ? 0 : source.tryNo);
    }
}

void TimelineView::mouseMoveEvent(QMouseEvent *event)
{
    const QPointF point = scenePixel(event->position());
    const SceneShape *shape = scene().shapeAt(point);
    setCursor(shape && (shape->toolTip.isEmpty() || shape->source.worker >= 0 || shape->source.isFold) ? Qt::PointingHandCursor
                                                                                                       : Qt::ArrowCursor);
    if (!m_isDragging || !event->buttons().testFlag(Qt::LeftButton))
        return;
    if (const int picked = shape && shape->source.pick >= 0 ? shape->source.pick : scene().eventNear(point); picked >= 0)
        pickPosition(steppedPosition(picked + 1, 0));
}

void TimelineView::wheelEvent(QWheelEvent *event)
{
    const QPoint turn = event->angleDelta();
    m_scroller->setValue(m_scroller->value() - turn.x() - turn.y());
    event->setAccepted(m_scroller->isVisible());
}

void TimelineView::keyPressEvent(QKeyEvent *event)
{
    switch (event->key()) {
    case Qt::Key_Left: pickPosition(steppedPosition(m_position, -1)); break;
    case Qt::Key_Right: pickPosition(steppedPosition(m_position, 1)); break;
    case Qt::Key_PageUp: pickPosition(steppedPosition(m_position, -kEventsPerPage)); break;
    case Qt::Key_PageDown: pickPosition(steppedPosition(m_position, kEventsPerPage)); break;
    case Qt::Key_Home: pickPosition(0); break;
    case Qt::Key_End: pickPosition(m_eventCount); break;
    default:
        if (!handleRowKey(event->key()))
            QFrame::keyPressEvent(event);
    }
}

/// Handles the keys that select requests and attempts.
bool TimelineView::handleRowKey(int key)
{
    const bool isEnter = key == Qt::Key_Return || key == Qt::Key_Enter;
    const int lastRow = int(model().requests().rows().size()) - 1, row = m_openedRequest;
    if (!hasManyRequests()) {
        const SceneAnchor *anchor = isEnter ? scene().anchorAt(m_position) : nullptr;
        const QList<SceneShape> &shapes = scene().shapes;
        const auto shape = std::ranges::find_if(shapes, [anchor](const SceneShape &one) {
            return anchor && one.source.event == anchor->event && one.source.pick >= 0;
        });
        if (shape != shapes.end())
            pickAttempt(shape->source.client, shape->source.tryNo);
        return anchor;
    }
    if (lastRow < 0)
        return false;
    if (m_traffic.canKill && key >= Qt::Key_1 && key <= Qt::Key_9)
        Q_EMIT killRequested(workerAtPlace(model(), key - Qt::Key_1, m_position));
    else if (key == Qt::Key_Up || key == Qt::Key_Down)
        pickRow(std::clamp(row + (key == Qt::Key_Up ? -1 : 1), 0, lastRow));
    else if (isEnter)
        pickRow(std::max(row, 0));
    else if (row >= 0 && (key == Qt::Key_Escape || key == Qt::Key_Backspace))
        pickRow(-1);
    else
        return false;
    return true;
}

void TimelineView::retranslate()
{
    setAccessibleName(tr("What happened"));
    m_scroller->setAccessibleName(accessibleName());
    m_refold->setText(tr("Fold"));
    m_refold->setToolTip(tr("Show only the steps that matter most"));
    setWhatsThis(tr("The events in order, not to scale. Click one to show that point in every panel. With many requests, "
                    "click one, or use Up and Down, to see its steps. In traffic, the keys 1 to 9 kill a worker."));
    invalidate();
}

int TimelineView::itemCount() const
{
    return int(m_eventCount + 1 + (model().hasManyRequests() ? model().requests().rows().size() + 1 : 0));
}

int TimelineView::currentItem() const
{
    return int(m_isRowFocused ? m_eventCount + 1 + m_openedRequest : m_position);
}

QString TimelineView::itemText(int place) const
{
    if (m_eventCount == 0)
        return tr("Press Run to see the clients, workers and database file here.");
    if (place > m_eventCount) {
        const int row = place - int(m_eventCount) - 1;
        if (row < model().requests().rows().size())
            return describeRequest(model(), row, m_position);
        const QList<TrafficSummary> runs = withBaseline(m_traffic.baseline, summarizeTraffic(model().momentAt(m_position)));
        QStringList lines;
        for (const TrafficCaption &caption : trafficCaptions(runs))
            lines << caption.title + u'\n' + describeScore(runs[lines.size()].score);
        return lines.join(u'\n');
    }
    if (m_data)
        return m_data->events.value(place - 1, tr("Before the run."));
    if (place <= 0 || place > m_timeline->events().size())
        return tr("Before the run.");
    return describe(m_timeline->events()[place - 1], m_timeline->experiment());
}

QString TimelineView::toolTipAt(const QPointF &point) const
{
    const SceneShape *shape = scene().shapeAt(point);
    if (!shape || shape->kind == SceneShape::Kind::Link || shape->source.event >= m_position)
        return {};
    QString text = shape->toolTip;
    if (shape->source.row >= 0) {
        text = describeRequest(model(), shape->source.row, m_position);
    } else if (shape->source.pick >= 0 && m_data) {
        text = m_data->events.value(shape->source.pick);
    } else if (shape->source.pick >= 0) {
        const Event &event = model().event(shape->source.event);
        text = describe(event, model().experiment()) + u'\n' +
               tr("%1 ms after the start, lab clock %2 ms")
                   .arg(QLocale().toString(double(event.ns) / 1e6, 'f', 1), QLocale().toString(event.labMs));
        if (m_offersMessageFaults && event.request &&
            (event.kind == EventKind::RequestSent || shape->source.pick != shape->source.event))
            text += u'\n' + tr("A message in flight. Click to drop, duplicate or delay it.");
    }
    return text;
}

} // namespace retrylab
