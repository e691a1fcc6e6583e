#include "lecture/chapterlecture.h"

#include "history/masked.h"
#include "lecture/scenario.h"

namespace retrylab {

std::unique_ptr<RunExecutor> recordChapterLecture(const QString &folder, WorkerPool &pool,
                                                  const std::function<void(const Result<QList<SavedRun>> &)> &done)
{
    auto executor = std::make_unique<RunExecutor>(folder, pool);
    const auto runs = std::make_shared<QList<SavedRun>>();
    for (const Scenario &scenario : scenarios()) {
        if (!scenario.isInChapter())
            continue;
        const auto finished = [&self = *executor, runs, done, id = scenario.id()](const RunResult &result) {
            if (const std::optional<Error> error = result.error) {
                const auto report = done; // Cancelling destroys this function.
                self.cancel();
                return report(*error);
            }
            runs->append({.recording = masked(result.recording), .scenario = id});
            runs->last().recording.file = QStringLiteral("lab.sqlite");
            if (self.isIdle())
                done(*runs);
        };
        executor->submit({.experiment = scenario.experiment(), .finished = finished});
    }
    return executor;
}

} // namespace retrylab
