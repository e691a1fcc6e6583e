#include "simulation/engine/batch.h"

#include "support/base/sorting.h"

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
    stableSort(order, [&](int a, int b) { return gapOf(a) < gapOf(b); });
    return order;
}

} // namespace

Batch::Batch(QList<Case> cases, QString folder, WorkerPool &pool, int atATime, QObject *parent)
    : QObject(parent), m_cases(std::move(cases)), m_executor(std::move(folder), pool, atATime)
{
}

void Batch::start()
{
    for (const int index : orderOf(m_cases)) {
        const auto report = [this, index](const RunResult &result) {
            if (result.isAborted())
                Q_EMIT caseFailed(index, *result.error);
            else
                Q_EMIT caseEnded(index, result.recording, outcomeOf(result.end));
            if (m_executor.isIdle())
                Q_EMIT finished();
        };
        m_executor.submit({.experiment = m_cases[index].experiment, .finished = report, .keepAs = m_cases[index].id});
    }
    if (m_cases.isEmpty())
        Q_EMIT finished();
}

} // namespace retrylab
