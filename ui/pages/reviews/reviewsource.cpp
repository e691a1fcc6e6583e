#include "pages/reviews/reviewsource.h"

#include "simulation/search/faultrunner.h"
#include "support/base/parallel.h"

#include <algorithm>
#include <utility>

namespace retrylab {

ReviewSource::ReviewSource(const QString &workerProgram)
    : m_guarantees(workerProgram, parallelThreadCount()), m_runner(workerProgram, [this](const Error &error) { finish(error); })
{
    connect(&m_guarantees, &GuaranteeSource::changed, this, &ReviewSource::runCases);
}

void ReviewSource::setHandler(const Experiment &handler)
{
    if (std::exchange(m_handler, handler) == handler)
        return;
    m_key.reset();
    m_isRunning = false;
    m_runner.stop();
    m_failure.clear();
    m_guarantees.setTable(GuaranteeTable::of({handler.design}, GuaranteeSettings::of(handler)));
}

void ReviewSource::setActive(bool isActive)
{
    m_failure.setPageVisible(isActive);
    m_guarantees.setActive(isActive);
}

void ReviewSource::runCases()
{
    const auto isDecided = [](const Guarantee &cell) { return cell.failure || cell.state == Guarantee::State::Holds; };
    const DesignGuarantees row = m_guarantees.table().rows.value(0);
    if (m_key || m_isRunning || m_guarantees.isSearching() || !std::ranges::all_of(row.cells, isDecided))
        return;
    m_isRunning = true;
    m_runner.start([this, row, plan = planOfReview(m_handler, row)](const QString &folder, WorkerPool &pool,
                                                                    const BackgroundTask::Context &context) {
        const auto key = std::make_shared<ReviewKey>(ReviewKey{row});
        const auto keep = [key](const Case &one, const RunResult &run) { key->runs.insert(one.id, run.recording); };
        const auto deliver = [this, key, context](const FaultCoverage &coverage) {
            context.post([this, result = coverage.error ? Result<ReviewKey>(*coverage.error) : *key] { finish(result); });
        };
        auto runner = std::make_shared<FaultRunner>(folder, pool);
        runner->start(plan, keep, deliver);
        return runner;
    });
}

void ReviewSource::finish(const Result<ReviewKey> &result)
{
    m_isRunning = false;
    m_runner.stop();
    if (!result)
        return m_failure.report(result.error());
    m_key = *result;
    Q_EMIT found();
}

} // namespace retrylab
