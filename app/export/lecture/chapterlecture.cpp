#include "export/lecture/chapterlecture.h"

#include "export/lecture/scenario.h"
#include "export/runfile/commitstore.h"
#include "export/runfile/guaranteestore.h"
#include "guarantees/checkrunner.h"
#include "model/history/masked.h"
#include "model/history/trafficscore.h"

namespace retrylab {

namespace {

/// Traffic that follows other traffic is shown beside it.
QList<SavedRun> withTrafficPairs(QList<SavedRun> runs)
{
    for (qsizetype i = 1; i < runs.size(); ++i) {
        if (runs[i - 1].recording.experiment.isTraffic() && runs[i].recording.experiment.isTraffic())
            runs[i].recording.baseline = asBaseline(runs[i - 1].recording);
    }
    return runs;
}

} // namespace

std::unique_ptr<RunExecutor> recordChapterLecture(const QString &folder, WorkerPool &pool,
                                                  const std::function<void(const Result<QList<SavedRun>> &)> &done)
{
    auto executor = std::make_unique<RunExecutor>(folder, pool);
    const auto runs = std::make_shared<QList<SavedRun>>();
    for (const Scenario &scenario : chapterScenarios()) {
        runs->append({.recording = {}, .scenario = scenario.id(), .commitCut = scenario.commitCut()});
        if (scenario.isText())
            continue;
        const auto finished = [&self = *executor, runs, done, index = runs->size() - 1](const RunResult &result) {
            if (const std::optional<Error> error = result.error) {
                const auto report = done; // Cancelling destroys this function.
                self.cancel();
                return report(*error);
            }
            Recording &recording = (*runs)[index].recording;
            recording = masked(result.recording);
            recording.file = QStringLiteral("lab.sqlite");
            if (self.isIdle())
                done(withTrafficPairs(*runs));
        };
        executor->submit({.experiment = scenario.experiment(), .finished = finished});
    }
    return executor;
}

Result<QList<SavedRun>> withCommitPictures(QList<SavedRun> runs)
{
    for (SavedRun &run : runs) {
        if (!run.commitCut)
            continue;
        const Result<CommitAnalysis> analysis = findCommitAnalysis(run.commitCut->settings());
        if (!analysis)
            return analysis.error();
        run.commit = std::make_shared<const CommitAnalysis>(*analysis);
    }
    return runs;
}

Result<QList<SavedRun>> withComputedSlides(QList<SavedRun> runs)
{
    for (SavedRun &run : runs) {
        if (!run.isGuaranteeTable())
            continue;
        const Result<GuaranteeTable> table = findGuarantees(chapterTable());
        if (!table)
            return table.error();
        run.guarantees = *table;
    }
    return withCommitPictures(runs);
}

} // namespace retrylab
