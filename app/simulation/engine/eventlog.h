#pragma once

#include "model/history/timeline.h"
#include "simulation/engine/labclock.h"

#include <functional>
#include <utility>

namespace retrylab {

/// The append-only event stream of a run, and the clock that timestamps it.
class EventLog
{
public:
    using Listener = std::function<void(const Event &)>;

    explicit EventLog(const Experiment &experiment, Listener listener = {})
        : m_clock(m_timeline.experiment()), m_listener(std::move(listener))
    {
        m_timeline.start(experiment);
    }
    Q_DISABLE_COPY_MOVE(EventLog)

    const Experiment &experiment() const { return m_timeline.experiment(); }
    const Timeline &timeline() const { return m_timeline; }
    const Moment &latest() const { return m_timeline.latest(); }
    LabClock &clock() { return m_clock; }
    const LabClock &clock() const { return m_clock; }

    /// Takes over the experiment, events and time of another run.
    void continueFrom(const EventLog &other)
    {
        m_timeline = other.m_timeline;
        m_clock.continueFrom(other.m_clock);
    }

    /// While the run repeats these events of an earlier one, their times replace the deadlines of its timers.
    void replay(QList<Event> events) { m_replayed = std::move(events); }
    /// The event that a replay expects next, or null.
    const Event *expected() const
    {
        const qsizetype next = m_timeline.events().size();
        return next < m_replayed.size() ? &m_replayed[next] : nullptr;
    }
    /// Moves the clock to the time of the next transition. It never goes back.
    void advanceTo(qint64 ms)
    {
        const Event *next = expected();
        m_clock.jumpTo(next ? next->labMs : ms);
    }

    /// A new event with the current time. It is not recorded yet.
    Event event(EventKind kind) const { return m_clock.event(kind); }

    void record(Event event)
    {
        Q_ASSERT(m_timeline.events().isEmpty() || m_timeline.events().constLast().labMs <= event.labMs);
        event.instead = std::exchange(m_deviation, std::nullopt);
        event = m_timeline.folded(std::move(event));
        m_timeline.append(event);
        if (m_listener)
            m_listener(event);
    }

    void recordError(const Error &error)
    {
        Event failed = event(EventKind::Failed);
        failed.error = error;
        record(failed);
    }

    /// Marks the next event as the result of a choice that differs from the default schedule.
    void markDeviation(Choice::Kind kind) { m_deviation = kind; }

private:
    Timeline m_timeline{false};
    LabClock m_clock;
    Listener m_listener;
    QList<Event> m_replayed;
    std::optional<Choice::Kind> m_deviation;
};

} // namespace retrylab
