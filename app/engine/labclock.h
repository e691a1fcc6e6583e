#pragma once

#include "history/event.h"

#include <QElapsedTimer>

#include <algorithm>

namespace retrylab {

/// The lab's clock: it runs while something is under way, and jumps where there is nothing to do but wait.
class LabClock
{
public:
    /// The experiment must outlive it.
    explicit LabClock(const Experiment &experiment) : m_experiment(experiment) {}

    void start() { m_real.start(); }
    /// Milliseconds since the start.
    qint64 now() const { return m_ms + (isRunning() ? m_sinceRun.elapsed() : 0); }
    /// The clock that stored_at goes by.
    qint64 seconds() const { return m_experiment.labSeconds + m_movedSeconds + now() / 1000; }
    /// Something that happens now.
    Event event(EventKind kind) const
    {
        Event event;
        event.kind = kind;
        event.ns = m_real.isValid() ? m_real.nsecsElapsed() : 0;
        event.labMs = now();
        return event;
    }

    /// A counted clock only jumps; one that is held runs while another program keeps us waiting.
    void run(bool forAnother)
    {
        if (!m_experiment.countedClock && (!m_isHeld || forAnother))
            m_sinceRun.start();
    }
    bool isRunning() const { return m_sinceRun.isValid(); }
    void stop()
    {
        m_ms = now();
        m_sinceRun.invalidate();
    }
    void jumpTo(qint64 ms) { m_ms = std::max(m_ms, ms); }
    void hold() { m_isHeld = true; }
    /// By hand.
    void move(qint64 seconds) { m_movedSeconds += seconds; }

private:
    const Experiment &m_experiment;
    QElapsedTimer m_real;
    QElapsedTimer m_sinceRun; ///< Valid while it runs.
    qint64 m_ms = 0;          ///< When it stood last.
    qint64 m_movedSeconds = 0;
    bool m_isHeld = false;
};

} // namespace retrylab
