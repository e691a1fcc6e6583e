#include "views/timeline/model/timelinemodel.h"

#include "model/events/eventkinds.h"

#include <algorithm>

namespace retrylab {

namespace {
constexpr int kMaxRacingClients = 3, kMaxSharedCopies = 4, kMaxDifferentRequests = 2;
} // namespace

TimelineModel::TimelineModel(const Timeline *timeline) : m_timeline(timeline) {}

void TimelineModel::update()
{
    if (!m_timeline || m_timeline->events().size() == m_eventCount)
        return;
    const QList<Event> &events = m_timeline->events();
    if (events.size() < m_eventCount || (m_eventCount > 0 && events[m_eventCount - 1].times != m_timesOfLastEvent))
        *this = TimelineModel(m_timeline);
    if (m_eventCount == 0)
        m_moment = Moment(experiment());
    for (; m_eventCount < events.size(); ++m_eventCount) {
        const Event &next = events[m_eventCount];
        m_moment.apply(next);
        m_requests.add(next, m_eventCount, m_moment);
        m_marks.add({events, m_eventCount, m_moment, m_requests});
        m_slots.add(next, m_eventCount);
        if (isShownInDiagram(next.kind))
            m_visibleEvents.append(m_eventCount);
        m_timesOfLastEvent = next.times;
    }
}

bool TimelineModel::hasManyRequests(const Experiment &run)
{
    return run.sendsOrders() || run.clients > kMaxRacingClients ||
           run.plannedRequests() > (run.sharedRequest ? kMaxSharedCopies : kMaxDifferentRequests);
}

qsizetype TimelineModel::steppedPosition(qsizetype position, int steps) const
{
    const qsizetype passed = std::ranges::lower_bound(m_visibleEvents, position) - m_visibleEvents.begin() + steps;
    return passed <= 0 ? 0 : m_visibleEvents.value(passed, m_eventCount);
}

} // namespace retrylab
