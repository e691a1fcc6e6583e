#include "narration/keymoments.h"

#include <algorithm>

namespace retrylab {

namespace {

constexpr int kMaxRacers = 3; ///< In a larger race, only two clients are followed.

/// Only one of these requests is in view. Their waits for the lock and their first, empty lookups decide nothing.
bool hasManyRequests(const Experiment &experiment)
{
    return !experiment.sharedRequest && experiment.clients > 2;
}

bool isKeyEvent(const Event &event, const Experiment &experiment, bool hasCrashed)
{
    switch (event.kind) {
    case EventKind::StepReached:
        return !hasCrashed && experiment.fault.stepFor(event.relay) == event.step && event.tryNo <= 1 &&
               (event.relay || experiment.isTargeted(event.client, 1));
    case EventKind::StepDone: {
        const bool mayMeetRecord = event.tryNo > 1 ||
                                   (hasManyRequests(experiment) ? event.facts->found.value_or(false) : experiment.clients > 1);
        const bool commitsJobInRace = experiment.clients > 1 && experiment.sharedRequest && event.changes &&
                                      !event.changes->rows.jobsAdded.isEmpty();
        return (event.facts->found && mayMeetRecord) || commitsJobInRace || event.facts->called || !event.facts->error.isEmpty();
    }
    case EventKind::FilesSeen: return experiment.fault.cutsPower(); // Before the restart.
    case EventKind::StepBlocked: return !hasManyRequests(experiment);
    case EventKind::Replied: return event.lost || !experiment.sharedRequest; // In a race, the commits decide.
    case EventKind::FileRead:
    case EventKind::RequestLost:
    case EventKind::RecordsDeleted:
    case EventKind::RecordsPurged:
    case EventKind::RunEnded: return true;
    default: return false;
    }
}

} // namespace

const QList<qsizetype> &KeyMomentFinder::update(const Experiment &experiment, const QList<Event> &events)
{
    for (; m_seen < events.size(); ++m_seen) {
        if (experiment.isTraffic())
            addTrafficEvent(events[m_seen], m_seen > 0 ? &events[m_seen - 1] : nullptr);
        else
            addEvent(events[m_seen], experiment);
    }
    return m_moments;
}

/// Traffic stops at its first kill or retry, at the power cut and at the end.
void KeyMomentFinder::addTrafficEvent(const Event &event, const Event *previous)
{
    const bool isCrash = previous && previous->kind == EventKind::Killed && (m_moments.isEmpty() || previous->powerCut);
    const bool isRetry = m_moments.isEmpty() && event.kind == EventKind::RequestSent && event.tryNo > 1;
    if (isCrash || isRetry || event.kind == EventKind::RunEnded)
        m_moments << m_seen + 1;
}

/// When many clients with different requests crash, their first attempts would use up the stops. So only the first one to crash
/// is followed, through its retry. Returns whether the event concerns that client.
bool KeyMomentFinder::follow(const Event &event, const Experiment &experiment)
{
    if (!hasManyRequests(experiment) || !experiment.fault.place.step() || experiment.fault.cutsPower())
        return true;
    const bool isKill = event.kind == EventKind::Killed;
    const bool isAtKillPoint = event.kind == EventKind::StepReached && isKeyEvent(event, experiment, m_hasCrashed);
    if (m_followedClient < 0 && (isKill || isAtKillPoint))
        m_followedClient = event.client;
    if (isKill)
        m_lastKilledClient = event.client;
    const int client = event.kind == EventKind::FileRead ? m_lastKilledClient : event.client;
    return m_followedClient >= 0 && (client < 0 || client == m_followedClient);
}

/// The lookups of a large race would use up the stops before the first duplicate. Returns whether the event is not about a
/// later client than the first two.
bool KeyMomentFinder::followRace(const Event &event, const Experiment &experiment)
{
    if (!experiment.sharedRequest || experiment.clients <= kMaxRacers || event.client < 0)
        return true;
    if (m_racers.size() < 2 && !m_racers.contains(event.client) && isKeyEvent(event, experiment, m_hasCrashed))
        m_racers << event.client;
    return m_racers.contains(event.client) || event.kind == EventKind::FileRead || event.kind == EventKind::FilesSeen;
}

void KeyMomentFinder::addEvent(const Event &event, const Experiment &experiment)
{
    const bool isRaceWithCrashes = experiment.sharedRequest && experiment.clients <= kMaxRacers && experiment.fault.place;
    const qsizetype limit = maxKeyMoments * (isRaceWithCrashes ? std::max(1, experiment.clients) : 1);
    const bool isEnd = event.kind == EventKind::RunEnded;
    // A live run cannot pause before these, so they belong to the moment before.
    const bool isAttached = isEnd || event.kind == EventKind::StepReached || event.kind == EventKind::WorkFinished;
    // The replies before a power cut must not use up the stops for the cut and the restart.
    const int reserved = experiment.fault.cutsPower() && experiment.fault.place && !m_hasCrashed ? 2 : 0;
    const bool hasRoom = m_moments.size() - m_beforeIntervention < limit - 1 - reserved;
    const bool isFollowed = follow(event, experiment) && followRace(event, experiment);
    if (isAttached && !m_moments.isEmpty() && m_moments.constLast() == m_seen)
        ++m_moments.last();
    else if (isEnd || (hasRoom && isFollowed && isKeyEvent(event, experiment, m_hasCrashed)))
        m_moments << m_seen + 1;
    m_hasCrashed = m_hasCrashed || event.kind == EventKind::Killed;
    if (isEnd || (event.kind == EventKind::Killed && event.byHand))
        m_beforeIntervention = m_moments.size();
}

QList<qsizetype> keyMomentsOf(const Experiment &experiment, const QList<Event> &events)
{
    return KeyMomentFinder().update(experiment, events);
}

} // namespace retrylab
