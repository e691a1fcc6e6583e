#include "pages/crash/presentation/rehearsal.h"

#include "pages/crash/presentation/lecturecontroller.h"
#include "pages/crash/state/playbackmodel.h"
#include "simulation/engine/runexecutor.h"
#include "views/timeline/model/timelinemodel.h"

#include <utility>

namespace retrylab {

// Without a temporary folder, the run is merely laid out as it grows.
Rehearsal::Rehearsal(const QString &workerProgram, const PlaybackModel &playback, const LectureController &lecture)
    : m_playback(playback), m_lecture(lecture), m_runner(workerProgram, [this](const Error &) { expect({}); })
{
    connect(&playback, &PlaybackModel::timelineReplaced, this, &Rehearsal::update);
}

void Rehearsal::update()
{
    const Experiment &experiment = m_playback.timeline().experiment();
    if (!m_playback.isPresenting() || !m_playback.isOfRun() || TimelineModel::hasManyRequests(experiment))
        return expect({});
    if (!m_playback.isLive() || m_playback.timeline().latest().hasEnded())
        return expect(m_playback.recording({}));
    Recording step = m_lecture.currentStep() ? m_lecture.currentStep()->recording : Recording();
    step.experiment.emptyFirst = experiment.emptyFirst;
    if (step.experiment == experiment)
        return expect(step);
    expect({});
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
    if (std::exchange(m_hasExpectation, !run.events.isEmpty()) || m_hasExpectation)
        Q_EMIT expected(run);
}

} // namespace retrylab
