#include "simulation/engine/batch.h"

#include <QEventLoop>

#include <algorithm>
#include <limits>
#include <numeric>

namespace retrylab {

namespace {

/// Cases with early kills start first, so that their workers are back in the pool when the later cases need one for a retry.
std::vector<int> orderOf(const QList<Case> &cases)
{
    const auto gapOf = [&cases](int index) {
        return cases[index].experiment.fault.place.step().value_or(std::numeric_limits<int>::max());
    };
    std::vector<int> order(std::size_t(cases.size()));
    std::iota(order.begin(), order.end(), 0);
    std::ranges::stable_sort(order, [&](int a, int b) { return gapOf(a) < gapOf(b); });
    return order;
}

} // namespace

void submitBatch(RunExecutor &executor, const QList<Case> &cases, const CaseEnded &ended)
{
    for (const int index : orderOf(cases))
        executor.submit(
            {.experiment = cases[index].experiment, .finished = std::bind_front(ended, index), .keepAs = cases[index].id});
}

Result<QList<RunResult>> runBatch(const QList<Case> &cases, const QString &folder, WorkerPool &pool,
                                  const std::function<void(int)> &progress)
{
    QList<RunResult> runs(cases.size());
    RunExecutor executor(folder, pool);
    QEventLoop loop;
    int ended = 0;
    submitBatch(executor, cases, [&](int index, const RunResult &run) {
        runs[index] = run;
        if (progress)
            progress(++ended);
        if (executor.isIdle())
            loop.quit();
    });
    if (!executor.isIdle())
        loop.exec();
    if (const auto aborted = std::ranges::find_if(runs, &RunResult::isAborted); aborted != runs.end())
        return *aborted->error;
    return runs;
}

} // namespace retrylab
