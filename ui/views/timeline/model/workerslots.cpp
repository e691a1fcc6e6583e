#include "views/timeline/model/workerslots.h"

#include <algorithm>

namespace retrylab {

void WorkerSlots::add(const Event &event, int index)
{
    if (event.kind == EventKind::Killed)
        m_kills << index;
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

std::span<const int> WorkerSlots::killsBefore(qsizetype count) const
{
    return {m_kills.constData(), std::size_t(std::ranges::lower_bound(m_kills, count) - m_kills.begin())};
}

WorkerSlots::Occupant WorkerSlots::at(bool isRelay, int slot, qsizetype count) const
{
    const QList<Occupant> place = (isRelay ? m_relays : m_workers).value(slot);
    const qsizetype started = std::ranges::lower_bound(place, count, {}, &Occupant::started) - place.begin();
    Occupant result = place.value(started - 1);
    if (result.died >= count)
        result.died = -1;
    return result;
}

} // namespace retrylab
