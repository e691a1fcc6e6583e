#include "diagram/workerslots.h"

#include <algorithm>

namespace retrylab {

void WorkerSlots::add(const Event &event, int index)
{
    if (event.kind == EventKind::WorkerStarted) {
        QList<QList<Occupant>> &places = event.relay ? m_relays : m_workers;
        const auto vacant = std::ranges::find_if(places, [](const QList<Occupant> &one) { return one.constLast().died >= 0; });
        (vacant == places.end() ? places.emplace_back() : *vacant).append({event.worker, index});
    } else if (event.kind == EventKind::Killed || event.kind == EventKind::WorkerEnded) {
        for (QList<QList<Occupant>> *places : {&m_workers, &m_relays}) {
            for (QList<Occupant> &place : *places) {
                if (Occupant &last = place.last(); last.died < 0 && (event.powerCut || last.worker == event.worker))
                    last.died = index;
            }
        }
    }
}

QList<WorkerSlots::Occupant> WorkerSlots::at(bool isRelay, qsizetype count) const
{
    QList<Occupant> occupants;
    for (const QList<Occupant> &place : isRelay ? m_relays : m_workers) {
        const auto later = std::ranges::lower_bound(place, count, {}, &Occupant::started);
        if (later == place.begin())
            break;
        Occupant &occupant = occupants.emplaceBack(*std::prev(later));
        if (occupant.died >= count)
            occupant.died = -1;
    }
    return occupants;
}

} // namespace retrylab
