#pragma once

#include <QTimer>

#include <functional>
#include <utility>

namespace retrylab {

/// Detects a hung process: calls back when there was no heartbeat for the whole timeout, in real time.
class Watchdog
{
public:
    explicit Watchdog(std::function<void()> onTimeout)
    {
        setTimeout(defaultTimeoutMs);
        // The timeout has two halves. If this process was the one suspended, pending heartbeats are read between them.
        m_timer.callOnTimeout([this, onTimeout = std::move(onTimeout)] {
            if (std::exchange(m_missedHalf, true))
                onTimeout();
        });
    }

    void setTimeout(int ms) { m_timer.setInterval(ms / 2); }
    int timeoutMs() const { return 2 * m_timer.interval(); }

    void heartbeat()
    {
        m_missedHalf = false;
        m_timer.start();
    }

    /// Enabling a running watchdog does not restart it.
    void setEnabled(bool enabled)
    {
        if (!enabled)
            m_timer.stop();
        else if (!m_timer.isActive())
            heartbeat();
    }

private:
    static constexpr int defaultTimeoutMs = 30'000; ///< Long enough for an fsync on a busy disk.

    QTimer m_timer;
    bool m_missedHalf = false;
};

} // namespace retrylab
