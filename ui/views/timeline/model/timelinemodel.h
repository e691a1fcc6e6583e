#pragma once

#include "diagram/systemdiagram.h"
#include "diagram/workerslots.h"
#include "model/history/timeline.h"
#include "trace/runtracebuilder.h"
#include "views/timeline/model/requestlog.h"

namespace retrylab {

/// What the diagram, the trace and the cells of a run need, derived from its events. It grows incrementally with the run.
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
    const RequestLog &requests() const { return m_requests; }
    /// The state after the first `count` events.
    Moment momentAt(qsizetype count) const { return count >= m_eventCount ? m_moment : m_timeline->at(count); }
    /// The trace up to one of those states.
    RunTrace trace(const Moment &now, const TraceOptions &options) const;
    SystemDiagram diagramAt(qsizetype count, const QString &fileName, int selectedClient) const;

    /// Whether the clients stand for a message queue.
    bool isQueue() const { return experiment().design.isQueue(); }

private:
    const Timeline *m_timeline;
    int m_eventCount = 0;
    int m_timesOfLastEvent = 1; ///< Changes if Timeline::append() merges an event into the last one.
    Moment m_moment;
    RequestLog m_requests;
    TraceIndex m_index;
    mutable GrowingTrace m_trace;
    WorkerSlots m_slots;
};

} // namespace retrylab
