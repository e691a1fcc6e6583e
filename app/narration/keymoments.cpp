#include "narration/keymoments.h"

#include <algorithm>

namespace retrylab {

namespace {

bool isKeyEvent(const Event &event, const Experiment &experiment, bool hasCrashed)
{
    switch (event.kind) {
    case EventKind::StepReached:
        return !hasCrashed && experiment.fault.stepFor(event.relay) == event.step && event.tryNo <= 1 &&
               (event.relay || experiment.isTargeted(event.client, 1));
    case EventKind::StepDone: {
        const bool mayMeetRecord = event.tryNo > 1 || experiment.clients > 1;
        const bool commitsJobInRace = experiment.clients > 1 && experiment.sharedRequest && event.changes &&
                                      !event.changes->rows.jobsAdded.isEmpty();
        return (event.facts->found && mayMeetRecord) || commitsJobInRace || event.facts->called || !event.facts->error.isEmpty();
    }
    case EventKind::FilesSeen: return experiment.fault.cutsPower(); // Before the restart.
    case EventKind::FileRead:
    case EventKind::StepBlocked:
    case EventKind::Replied:
    case EventKind::RequestLost:
    case EventKind::RecordsDeleted:
    case EventKind::RecordsPurged:
    case EventKind::RunEnded: return true;
    default: return false;
    }
}

/// The first kill or retry, the power cut and the end.
QList<qsizetype> keyMomentsOfTraffic(const QList<Event> &events)
{
    QList<qsizetype> moments;
    for (qsizetype i = 0; i < events.size(); ++i) {
        const bool isCrash = i > 0 && events[i - 1].kind == EventKind::Killed && (moments.isEmpty() || events[i - 1].powerCut);
        const bool isRetry = moments.isEmpty() && events[i].kind == EventKind::RequestSent && events[i].tryNo > 1;
        if (isCrash || isRetry || events[i].kind == EventKind::RunEnded)
            moments << i + 1;
    }
    return moments;
}

} // namespace

QList<qsizetype> keyMomentsOf(const Experiment &experiment, const QList<Event> &events)
{
    if (experiment.isTraffic())
        return keyMomentsOfTraffic(events);
    QList<qsizetype> moments;
    qsizetype beforeLastEnd = 0; // The user can continue a run that has ended, and the limit then applies anew.
    constexpr int kMaxRacers = 3;
    const bool isRaceWithCrashes = experiment.sharedRequest && experiment.clients <= kMaxRacers && experiment.fault.place;
    const qsizetype limit = maxKeyMoments * (isRaceWithCrashes ? std::max(1, experiment.clients) : 1);
    bool hasCrashed = false;
    for (qsizetype i = 0; i < events.size(); ++i) {
        const EventKind kind = events[i].kind;
        const bool isEnd = kind == EventKind::RunEnded;
        // A live run cannot pause before these, so they belong to the moment before.
        const bool isAttached = isEnd || kind == EventKind::StepReached || kind == EventKind::WorkFinished;
        const bool hasRoom = moments.size() - beforeLastEnd < limit - 1;
        if (isAttached && !moments.isEmpty() && moments.constLast() == i)
            ++moments.last();
        else if (isEnd || (hasRoom && isKeyEvent(events[i], experiment, hasCrashed)))
            moments << i + 1;
        hasCrashed = hasCrashed || kind == EventKind::Killed;
        if (isEnd)
            beforeLastEnd = moments.size();
    }
    return moments;
}

} // namespace retrylab
