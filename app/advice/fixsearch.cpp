#include "advice/fixsearch.h"

#include "model/history/safety.h"

#include <algorithm>

namespace retrylab {

namespace {

bool hasWithstoodFault(const Moment &end, const Moment &control)
{
    const MissedFault missed = missedFaultOf(end);
    const bool hasActed = missed == MissedFault::None || missed == missedFaultOf(control) ||
                          (missed == MissedFault::RandomKill && end.totals().kills > 0);
    return hasActed && !isBad(end.verdict()) && !end.error();
}

} // namespace

Experiment withShortTraffic(Experiment experiment)
{
    constexpr int latestFault = FixSearch::trafficRequests - 10;
    if (!experiment.isTraffic() || experiment.trafficRequests <= FixSearch::trafficRequests)
        return experiment;
    experiment.trafficRequests = FixSearch::trafficRequests;
    experiment.cutAfterRequests = std::min(experiment.cutAfterRequests, latestFault);
    experiment.fault.target.request = std::min(experiment.fault.target.request, latestFault);
    return experiment;
}

FixSearch::FixSearch(QList<Fix> fixes, const QString &folder, WorkerPool &pool, Callback finished)
    : m_fixes(std::move(fixes)), m_finished(std::move(finished)), m_executor(folder, pool)
{
    tryFirst();
}

void FixSearch::tryFirst()
{
    if (m_fixes.isEmpty())
        return m_finished(std::optional<Fix>());
    if (!m_fixes.constFirst().control)
        return run(m_fixes.constFirst().experiment, [this](const Moment &fixed) { judge(Moment(), fixed); });
    run(*m_fixes.constFirst().control, [this](const Moment &control) {
        const Fix &fix = m_fixes.constFirst();
        if (isBad(control.verdict()) || fix.changes.contains(Fix::Change::Backoff))
            return run(fix.experiment, [this, control](const Moment &fixed) { judge(control, fixed); });
        m_fixes.removeFirst();
        tryFirst();
    });
}

void FixSearch::judge(const Moment &control, const Moment &fixed)
{
    const Fix fix = m_fixes.takeFirst();
    const bool isBetter = !fix.changes.contains(Fix::Change::Backoff) || fixed.totals().retries < control.totals().retries;
    if (isBetter && hasWithstoodFault(fixed, control))
        return m_finished(std::optional(fix));
    tryFirst();
}

void FixSearch::run(const Experiment &experiment, const std::function<void(const Moment &)> &then)
{
    if (const auto known = std::ranges::find(m_ends, experiment, &std::pair<Experiment, Moment>::first); known != m_ends.end())
        return then(Moment(known->second));
    const auto finish = [this, experiment, then](const RunResult &result) {
        if (result.isAborted() && result.error->isMachineProblem())
            return m_finished(*result.error);
        m_ends.append({experiment, result.end});
        then(result.end);
    };
    m_executor.submit({withShortTraffic(experiment), finish});
}

} // namespace retrylab
