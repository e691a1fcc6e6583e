#pragma once

#include "model/history/timeline.h"
#include "views/timeline/model/marklog.h"
#include "views/timeline/model/requestlog.h"
#include "views/timeline/model/workerslots.h"

namespace retrylab {

/// Everything that the diagrams of a run show, derived from its events. It grows incrementally with the run.
class TimelineModel
{
public:
    /// The timeline may be null. It is not owned and must outlive the model.
    explicit TimelineModel(const Timeline *timeline = nullptr);

    /// Takes in the events that were appended since the last call.
    void update();

    int eventCount() const { return m_eventCount; }
    const Event &event(int index) const { return m_timeline->events()[index]; }
    const Experiment &experiment() const { return m_timeline->experiment(); }
    bool hasEnded() const { return m_moment.hasEnded(); }
    const MarkLog &marks() const { return m_marks; }
    const RequestLog &requests() const { return m_requests; }
    const WorkerSlots &workerSlots() const { return m_slots; }
    /// The state after the first `count` events.
    Moment momentAt(qsizetype count) const { return count >= m_eventCount ? m_moment : m_timeline->at(count); }
    /// Whether the run is more than one request or a small race, and so too large for one sequence diagram.
    bool hasManyRequests() const { return m_eventCount > 0 && hasManyRequests(experiment()); }
    static bool hasManyRequests(const Experiment &run);
    /// Whether the clients stand for a message queue.
    bool isQueue() const { return experiment().design.isQueue(); }

    /// The position that is `steps` visible events later, or earlier if negative.
    qsizetype steppedPosition(qsizetype position, int steps) const;

private:
    const Timeline *m_timeline;
    int m_eventCount = 0;
    int m_timesOfLastEvent = 1; ///< Changes if Timeline::append() merges an event into the last one.
    Moment m_moment;
    RequestLog m_requests;
    MarkLog m_marks;
    WorkerSlots m_slots;
    QList<int> m_visibleEvents;
};

} // namespace retrylab
