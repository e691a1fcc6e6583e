#include "simulation/engine/trafficcontrol.h"

#include "model/history/trafficscore.h"

#include <utility>

namespace retrylab {

namespace {

/// In file operations, with an event counting as two. That is at most 350,000 events, and about 7 million JSON values.
constexpr qint64 kMaxRecordingSize = 700'000;

} // namespace

void TrafficControl::observe(const Event &event, const Moment &now)
{
    const Experiment &experiment = now.experiment();
    if (!experiment.isTraffic() || now.hasLostPower())
        return;
    if (isAcknowledgement(event) && ++m_acknowledged == experiment.cutAfterRequests)
        request({Action::Kind::CutPower, false});
    if (event.kind == EventKind::Failed && !now.hasEnded())
        stop();
    m_recordingSize += 2 + event.ops.size() + event.facts->ops.size();
    const int processesPerAttempt = experiment.design.relay.isEmpty() ? 1 : 2;
    const int workersToFinish = processesPerAttempt * experiment.clients * experiment.policy.tries;
    if (m_keepsSavable && (m_recordingSize > kMaxRecordingSize || now.workers().size() + workersToFinish > maxRecordedWorkers))
        stop();
}

void TrafficControl::stop()
{
    if (!std::exchange(m_hasStopped, true))
        request({.kind = Action::Kind::Stop, .byUser = false});
}

} // namespace retrylab
