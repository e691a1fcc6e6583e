#include "views/run/runviewer.h"

#include <algorithm>

#include "trace/tracescope.h"

namespace retrylab {

RunViewer::RunViewer(const char *sliderName, RunTables::Arrangement arrangement)
    : m_timelineView(new TimelineView), m_tables(new RunTables(arrangement))
{
    connect(m_tables, &RunTables::rowSelected, this, &RunViewer::takeRowSelection);
    connect(m_timelineView, &TimelineView::positionPicked, this, &RunViewer::pickPosition);
    connect(m_timelineView, &TimelineView::attemptPicked, this, &RunViewer::selectAttempt);
    connect(m_timelineView, &TimelineView::requestPicked, this, &RunViewer::selectRequest);
    if (!sliderName)
        return;
    m_slider = new RunSlider(sliderName, [this](int position) { return m_timelineView->describePosition(position); });
    connect(m_slider, &QSlider::valueChanged, this, &RunViewer::pickPosition);
}

void RunViewer::showRecording(const Recording &recording)
{
    m_recorded.start(recording.experiment);
    for (const Event &event : recording.events)
        m_recorded.append(event);
    m_tables->findVaryingColumns(recording);
    follow(m_recorded);
    setPosition(eventCount());
}

void RunViewer::showData(RunData run)
{
    follow(m_recorded);
    const RunData &shown = m_data.emplace(std::move(run));
    m_timelineView->setTrace(shown.trace, shown.events, shown.hasEnded);
    setPosition(eventCount());
}

void RunViewer::follow(const Timeline &timeline)
{
    m_timeline = &timeline;
    m_timelineView->setTimeline(m_timeline);
    m_data.reset();
    m_selectedRequest = -1;
    m_tables->highlight({});
}

void RunViewer::setPosition(qsizetype count)
{
    count = std::clamp<qsizetype>(count, 0, eventCount());
    if (!m_data)
        return setPosition(count, m_timeline->at(count));
    m_tables->showData(m_data->tables(count));
    moveCursor(count);
}

void RunViewer::setPosition(qsizetype count, const Moment &moment)
{
    moveCursor(count);
    m_tables->showMoment(moment);
}

void RunViewer::moveCursor(qsizetype count)
{
    m_position = count;
    m_timelineView->setPosition(count);
    if (m_slider)
        m_slider->showPosition(count, eventCount());
}

void RunViewer::pickPosition(qsizetype count)
{
    Q_EMIT positionPicked(count);
    if (m_position != count)
        setPosition(count);
}

void RunViewer::selectAttempt(int client, int tryNo)
{
    const std::function matches = [=](const Origin &origin) {
        return origin.client == client && (tryNo == 0 || origin.tryNo == tryNo);
    };
    m_tables->highlight(client < 0 ? nullptr : matches);
    Q_EMIT attemptSelected(client, tryNo);
}

void RunViewer::selectRequest(int request)
{
    if (std::exchange(m_selectedRequest, request) == request)
        return;
    const std::function matches = [this, request](const Origin &origin) { return requestOf(origin) == request; };
    m_tables->highlight(request < 0 ? nullptr : matches);
    if (request < 0)
        m_tables->scrollToNewest();
    m_timelineView->openRequest(request);
    Q_EMIT requestSelected(request);
}

void RunViewer::takeRowSelection(const Origin &origin)
{
    if (m_data || !hasSeveralOperations(m_timeline->latest())) {
        m_timelineView->setHighlightedAttempt(origin.client, origin.tryNo);
        return Q_EMIT attemptSelected(origin.client, origin.tryNo);
    }
    m_selectedRequest = requestOf(origin);
    m_timelineView->openRequest(m_selectedRequest);
    Q_EMIT requestSelected(m_selectedRequest);
}

int RunViewer::requestOf(const Origin &origin) const
{
    return m_timeline->latest().assessment().indexOf(origin);
}

} // namespace retrylab
