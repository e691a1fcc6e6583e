#pragma once

#include "model/history/event.h"

#include <QElapsedTimer>

#include <algorithm>

namespace retrylab {

/// The virtual clock of a run. It follows real time while a process is working, and jumps to the next timer otherwise.
/// In traffic, each step takes a fixed time instead.
class LabClock
{
public:
    /// The experiment must outlive the clock.
    explicit LabClock(const Experiment &experiment) : m_experiment(experiment) {}

    void start() { m_real.start(); }
    /// Milliseconds since the start.
    qint64 now() const { return m_ms + (isRunning() ? m_sinceRun.elapsed() : 0); }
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

    /// Follows real time. A counted clock never does, and a held one or that of traffic only while waiting for another program's
    /// lock.
    void run(bool waitsForOtherProgram)
    {
        if (m_experiment.isTraffic() ? waitsForOtherProgram : !m_experiment.countedClock && (!m_isHeld || waitsForOtherProgram))
            m_sinceRun.start();
    }
    bool isRunning() const { return m_sinceRun.isValid(); }
    void stop()
    {
        m_ms = now();
        m_sinceRun.invalidate();
    }
    void countStep()
    {
        if (!m_experiment.isTraffic())
            return;
        m_microseconds += m_experiment.stepMicroseconds();
        m_ms += m_microseconds / 1000;
        m_microseconds %= 1000;
    }
    void jumpTo(qint64 ms) { m_ms = std::max(m_ms, ms); }
    /// Takes over the time of another run's clock, which must be stopped.
    void continueFrom(const LabClock &other)
    {
        m_real = other.m_real;
        m_ms = other.m_ms;
        m_microseconds = other.m_microseconds;
        m_movedSeconds = other.m_movedSeconds;
        m_isHeld = other.m_isHeld;
    }
    void hold() { m_isHeld = true; }
    /// Shifts seconds() without affecting timers.
    void move(qint64 seconds) { m_movedSeconds += seconds; }

private:
    const Experiment &m_experiment;
    QElapsedTimer m_real;
    QElapsedTimer m_sinceRun; ///< Valid while the clock runs.
    qint64 m_ms = 0;          ///< The time at the last stop.
    int m_microseconds = 0;   ///< The part of a millisecond that steps have taken beyond m_ms.
    qint64 m_movedSeconds = 0;
    bool m_isHeld = false;
};

} // namespace retrylab
