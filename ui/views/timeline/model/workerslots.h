#pragma once

#include "model/events/event.h"

#include <QHash>

#include <span>

namespace retrylab {

/// Gives each process of a run a place in the picture of traffic and in the strip of workers. A replacement takes the place of
/// the process that died.
class WorkerSlots
{
public:
    /// `started` and `died` are event indices, or -1.
    struct Occupant
    {
        int worker = -1;
        int started = -1;
        int died = -1;
    };

    void add(const Event &event, int index);
    /// After the first `count` events. Its `worker` is -1 until a process has started there.
    Occupant at(bool isRelay, int slot, qsizetype count) const;

    /// The Killed events among the first `count`.
    std::span<const int> killsBefore(qsizetype count) const;
    qsizetype count(bool isRelay) const { return (isRelay ? m_relays : m_workers).size(); }

private:
    QList<QList<Occupant>> m_workers, m_relays;
    QList<int> m_kills;
};

} // namespace retrylab
