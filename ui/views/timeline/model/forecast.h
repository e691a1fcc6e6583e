#pragma once

#include "views/timeline/model/timelinemodel.h"

#include <memory>

namespace retrylab {

/// A run under way, completed with the events that an earlier execution had from that point on. A diagram that is laid out for
/// all of them does not move while the run goes on. The borrowed events only reserve room, and must never be drawn.
class Forecast
{
public:
    /// Null if the run has taken another course.
    static std::unique_ptr<Forecast> of(const Timeline &run, const QList<Event> &expected);
    Q_DISABLE_COPY_MOVE(Forecast) // The model points to the timeline.
    ~Forecast() = default;

    const TimelineModel &model() const { return m_model; }

private:
    Forecast() = default;

    Timeline m_timeline;
    TimelineModel m_model{&m_timeline};
};

} // namespace retrylab
