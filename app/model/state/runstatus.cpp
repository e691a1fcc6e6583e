#include "model/state/runstatus.h"

namespace retrylab {

void RunStatus::apply(const Event &event)
{
    eventCount += event.times;
    switch (event.kind) {
    case EventKind::RunStarted:
        eventCount = 1;
        start = event;
        break;
    case EventKind::RequestSent:
    case EventKind::WorkerStarted: // A delayed request also reopens the run.
    case EventKind::RequestReceived: hasEnded = false; break;
    case EventKind::Killed: hasEnded &= !event.powerCut; break; // Traffic can lose its power after it has stopped.
    case EventKind::TrafficStopped: trafficStop = event.byHand ? TrafficStop::ByUser : TrafficStop::Automatic; break;
    case EventKind::FileRead:
        if (event.cut)
            isIntact = event.intact;
        break;
    case EventKind::RunEnded:
        hasEnded = true;
        isIntact = event.intact;
        break;
    case EventKind::Failed:
        error = event.error;
        errorAt = eventCount;
        break;
    default: break;
    }
}

} // namespace retrylab
