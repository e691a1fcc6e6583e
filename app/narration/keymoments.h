#pragma once

#include "model/events/event.h"

namespace retrylab {

/// With the move to the next run, a presenter needs at most one more key press than this. In a small race with crashes, the
/// limit applies to each client.
inline constexpr qsizetype maxKeyMoments = 7;

/// The positions at which a presenter stops, as numbers of events: just before and after a crash, a lookup that decides the
/// outcome, a job committed in a race, an external effect, a reply, and the end. It looks only backwards, so it also works on a
/// run that is under way.
QList<qsizetype> keyMomentsOf(const Experiment &experiment, const QList<Event> &events);

/// Finds the same moments in a growing run, and reads each event only once.
class KeyMomentFinder
{
public:
    const QList<qsizetype> &update(const Experiment &experiment, const QList<Event> &events);

private:
    void addEvent(const Event &event, const Experiment &experiment);
    bool follow(const Event &event, const Experiment &experiment);
    bool followRace(const Event &event, const Experiment &experiment);
    void addTrafficEvent(const Event &event, const Event *previous);

    QList<qsizetype> m_moments;
    qsizetype m_seen = 0;
    qsizetype m_beforeIntervention = 0; ///< The limit applies anew after a manual crash, and when an ended run is continued.
    int m_followedClient = -1, m_lastKilledClient = -1;
    QList<int> m_racers;
    bool m_hasCrashed = false;
};

} // namespace retrylab
