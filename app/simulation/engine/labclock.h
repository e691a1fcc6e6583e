#pragma once

#include "model/events/event.h"

#include <QElapsedTimer>

#include <algorithm>

namespace retrylab {

/// The simulated time of a run, which timeouts, backoff, leases and retention all follow. It jumps to the next timer, and each
/// step adds Experiment::stepMicroseconds(). Real time counts only while another program holds a lock.
class LabClock
{
public:
    /// The experiment must outlive the clock.
    explicit LabClock(const Experiment &experiment) : m_experiment(experiment) {}

    void start() { m_real.start(); }
    /// Milliseconds since the start.
    qint64 now() const { return m_ms + (m_lockWait.isValid() ? m_lockWait.elapsed() : 0); }
    /// The time that is written to stored_at.
    qint64 seconds() const { return m_experiment.labSeconds + m_movedSeconds + now() / 1000; }
    /// An event with the current timestamps.
    Event event(EventKind kind) const
    {
        Event event;
        event.kind = kind;
        event.ns = m_real.isValid() ? m_real.nsecsElapsed() : 0;
        event.labMs = now();
        return event;
    }

    void setCountsRealTime(bool counts)
    {
        m_ms = now();
        if (counts)
            m_lockWait.start();
        else
            m_lockWait.invalidate();
    }
    void countStep()
    {
        m_microseconds += m_experiment.stepMicroseconds();
        m_ms += m_microseconds / 1000;
        m_microseconds %= 1000;
    }
    void jumpTo(qint64 ms) { m_ms = std::max(m_ms, ms); }
    /// Takes over the time of another run's clock.
    void continueFrom(const LabClock &other)
    {
        m_real = other.m_real;
        m_ms = other.m_ms;
        m_microseconds = other.m_microseconds;
        m_movedSeconds = other.m_movedSeconds;
    }
    /// Shifts seconds() without affecting timers.
    void move(qint64 seconds) { m_movedSeconds += seconds; }

private:
    const Experiment &m_experiment;
    QElapsedTimer m_real;
    QElapsedTimer m_lockWait; ///< Valid while real time counts.
    qint64 m_ms = 0;          ///< Without m_lockWait.
    int m_microseconds = 0;   ///< The part of a millisecond that steps have taken beyond m_ms.
    qint64 m_movedSeconds = 0;
};

} // namespace retrylab
