#include "simulation/search/retentionruns.h"

#include "model/history/moment.h"
#include "simulation/engine/runexecutor.h"

namespace retrylab {

std::shared_ptr<RunExecutor> runRetries(const RetentionSettings &settings, const QString &folder, WorkerPool &pool,
                                        const std::function<void(const Result<RetentionResult> &)> &done)
{
    auto executor = std::make_shared<RunExecutor>(folder, pool);
    const auto result = std::make_shared<RetentionResult>(RetentionResult{settings});
    for (const qint64 seconds : settings.retriesToTest()) {
        const auto collect = [runs = executor.get(), result, seconds, done](const RunResult &run) {
            if (run.error) {
                done(*run.error);
                return runs->cancel();
            }
            result->outcomes.insert(seconds, outcomeOf(run.end));
            if (seconds == result->settings.retrySeconds)
                result->run = {run.recording.experiment, QStringLiteral("test.sqlite"), run.recording.events};
            if (runs->isIdle())
                done(*result);
        };
        executor->submit({.experiment = retentionExperiment({}, settings.periods, seconds), .finished = collect});
    }
    return executor;
}

} // namespace retrylab
