#include "simulation/engine/enactment.h"

namespace retrylab {

Enactment enactmentOf(const Recording &recording)
{
    using Kind = Choice::Kind;
    Enactment enactment{recording, {}};
    for (qsizetype i = 0; i < recording.events.size(); ++i) {
        const Event &event = recording.events[i];
        switch (event.kind) {
        case EventKind::StepDone:
        case EventKind::StepBlocked:
            enactment.turns.append({{Kind::Step, event.worker}, i});
            break;
        case EventKind::Killed:
            enactment.turns.append({{Kind::Kill, event.worker}, i});
            break;
        case EventKind::ClientTimedOut:
            enactment.turns.append({{Kind::Client, event.client}, i});
            break;
        case EventKind::RequestSent:
            if (event.tryNo > 1)
                enactment.turns.append({{Kind::Client, event.client}, i});
            break;
        case EventKind::RequestReceived:
            if (recording.experiment.messages && event.client >= 0)
                enactment.turns.append({{Kind::Arrival, event.client}, i});
            break;
        case EventKind::Replied:
            if (recording.experiment.messages)
                enactment.turns.append({{event.lost ? Kind::Loss : Kind::Arrival, event.client, -1, true}, i});
            break;
        case EventKind::RequestLost:
            enactment.turns.append({{Kind::Loss, event.client}, i});
            break;
        case EventKind::MessageDoubled:
            enactment.turns.append({{Kind::Copy, event.client, -1, event.reply.has_value()}, i});
            break;
        default: // Nobody's turn.
            break;
        }
    }
    return enactment;
}

Enactment enactmentOf(const Recording &recording, const QList<Decision> &decisions)
{
    Enactment enactment{recording, {}};
    Schedule &schedule = enactment.recording.experiment.schedule;
    schedule.clear();
    for (const Decision &decision : decisions) {
        enactment.turns.append({decision.chosen, decision.events});
        schedule.append(decision.chosen);
    }
    return enactment;
}

} // namespace retrylab
