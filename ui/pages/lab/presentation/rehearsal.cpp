#include "pages/lab/presentation/rehearsal.h"

#include "pages/lab/state/labdriver.h"
#include "pages/lab/state/playbackmodel.h"
#include "simulation/engine/runexecutor.h"
#include "views/timeline/requestscene.h"

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

constexpr qsizetype kMaxExpectedEvents = 1000;
constexpr int kMaxPlannedTraffic = 200; ///< With a higher limit, the presenter usually stops the traffic long before it.

qsizetype expectedRequestsOf(const Recording &run)
{
    const Experiment &experiment = run.experiment;
    if (hasFewRequests(experiment))
        return 0;
    if (!experiment.isTraffic())
        return experiment.sharedRequest ? experiment.requestsEach : experiment.plannedRequests();
    if (run.events.isEmpty())
        return experiment.plannedRequests() <= kMaxPlannedTraffic ? experiment.plannedRequests() : 0;
    return std::ranges::count_if(run.events,
                                 [](const Event &event) { return event.kind == EventKind::RequestSent && event.tryNo <= 1; });
}

} // namespace

// Without a temporary folder, the run is merely laid out as it grows.
Rehearsal::Rehearsal(const QString &workerProgram, const PlaybackModel &playback)
    : m_playback(playback), m_runner(workerProgram, [this](const Error &) { expect({}); })
{
    connect(&playback, &PlaybackModel::timelineReplaced, this, &Rehearsal::update);
}

void Rehearsal::update()
{
    const Experiment &experiment = m_playback.timeline().experiment();
    if (!m_playback.isPresenting() || !m_playback.isOfRun())
        return expect({});
    if (!m_playback.isLive() || m_playback.timeline().latest().hasEnded())
        return expect(m_playback.recording({}));
    const Recording *planned = m_playback.driver() ? m_playback.driver()->plannedRun() : nullptr;
    Recording step = planned ? *planned : Recording();
    step.experiment.emptyFirst = experiment.emptyFirst;
    if (step.experiment == experiment)
        return expect(step);
    expect({.experiment = experiment, .file = {}, .events = {}});
    if (hasFewRequests(experiment))
        rehearse(experiment);
}

void Rehearsal::rehearse(const Experiment &experiment)
{
    m_isRunning = true;
    m_runner.start([this, experiment](const QString &folder, WorkerPool &pool, const BackgroundTask::Context &context) {
        auto executor = std::make_shared<RunExecutor>(folder, pool);
        const auto finished = [this, context](const RunResult &result) {
            context.post([this, run = result.error ? Recording() : result.recording] { expect(run); });
        };
        executor->submit({.experiment = experiment, .finished = finished});
        return executor;
    });
}

void Rehearsal::expect(const Recording &run)
{
    m_runner.stop();
    m_isRunning = false;
    const qsizetype requests = expectedRequestsOf(run);
    if (std::exchange(m_hasExpectation, !run.events.isEmpty() || requests > 0) || m_hasExpectation)
        Q_EMIT expected(run.events.size() > kMaxExpectedEvents ? Recording() : run, requests);
}

} // namespace retrylab
