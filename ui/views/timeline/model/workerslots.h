#pragma once

#include "model/history/event.h"

#include <QHash>

namespace retrylab {

/// Gives each process of a run a place in the picture of traffic. A replacement takes the place of the process that died.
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
    struct Slot
    {
        Occupant current;  ///< Its `worker` is -1 until a process has started there.
        Occupant previous; ///< The one that it replaced.
    };

    void add(const Event &event, int index);
    /// After the first `count` events.
    Slot at(bool isRelay, int slot, qsizetype count) const;

private:
    QList<QList<Occupant>> m_workers, m_relays;
};

} // namespace retrylab
