#include "views/timeline/model/timelinemodel.h"

namespace retrylab {

TimelineModel::TimelineModel(const Timeline *timeline) : m_timeline(timeline) {}

void TimelineModel::update()
{
    if (!m_timeline)
        return;
    const QList<Event> &events = m_timeline->events();
    if (events.size() < m_eventCount || (m_eventCount > 0 && events[m_eventCount - 1].times != m_timesOfLastEvent))
        *this = TimelineModel(m_timeline);
    if (m_eventCount == 0 && !events.isEmpty())
        m_moment = Moment(experiment());
    for (; m_eventCount < events.size(); ++m_eventCount) {
        const Event &next = events[m_eventCount];
        m_moment.apply(next);
        m_requests.add(next, m_eventCount, m_moment);
        m_index.add(next, m_moment);
        m_slots.add(next, m_eventCount);
        m_timesOfLastEvent = next.times;
    }
}

RunTrace TimelineModel::trace(const Moment &now, const TraceOptions &options) const
{
    return m_trace.at(m_timeline->events(), m_index, now, options);
}

SystemDiagram TimelineModel::diagramAt(qsizetype count, const QString &fileName, int selectedClient) const
{
    count = std::clamp<qsizetype>(count, 1, m_eventCount);
    const std::span<const Event> events(m_timeline->events().constData(), std::size_t(count));
    return diagramOf({momentAt(count), events, m_slots, fileName, selectedClient});
}

} // namespace retrylab
