#pragma once

#include "model/events/event.h"

namespace retrylab {

/// Gives each process of a run a place in the diagram. A replacement takes the place of the process that died.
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
    /// The places that have been used after the first `count` events, from the top.
    QList<Occupant> at(bool isRelay, qsizetype count) const;

private:
    QList<QList<Occupant>> m_workers, m_relays;
};

} // namespace retrylab
