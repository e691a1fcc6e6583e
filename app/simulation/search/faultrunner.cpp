#include "simulation/search/faultrunner.h"

#include <utility>

namespace retrylab {

void FaultRunner::start(const FaultPlan &plan, const Take &take, const Done &done)
{
    m_take = take;
    m_done = done;
    m_coverage = {};
    m_open = 0;
    m_search.reset();
    if (plan.interleaved)
        return search(*plan.interleaved, plan.options);
    add(plan.cases);
    for (const Experiment &probe : plan.probes) {
        submit(probe, plan.scope == CommitScope::EveryCommit, [this, probe, scope = plan.scope](const RunResult &run) {
            submit(crashesInsideCommits(probe, run, scope), true);
        });
    }
    if (m_open == 0)
        finish();
}

void FaultRunner::stop()
{
    m_coverage.isComplete = false;
    if (m_search)
        m_search->cancel();
    else
        finish();
}

void FaultRunner::search(const Experiment &experiment, const ScheduleOptions &options)
{
    m_search = std::make_unique<ScheduleSearch>(experiment, options, m_folder, m_pool, runsAtATime);
    connect(m_search.get(), &ScheduleSearch::runEnded, this, [this](RunResult run) {
        run.recording = enactmentOf(run.recording, run.decisions).recording;
        m_take({{}, run.recording.experiment}, run);
    });
    connect(m_search.get(), &ScheduleSearch::progressed, this, [this](int runs, int open) {
        m_coverage.runs = runs;
        Q_EMIT progressed(m_coverage, open);
    });
    connect(m_search.get(), &ScheduleSearch::triedWithoutKills, this,
            [this](const ScheduleReport &report) { m_coverage.withoutKills = report; });
    connect(m_search.get(), &ScheduleSearch::finished, this, [this](const ScheduleReport &report) {
        m_coverage.interleavings = report;
        m_coverage.runs = report.runs;
        m_coverage.isComplete &= report.complete;
        m_coverage.error = report.error;
        finish();
    });
    m_search->start();
}

void FaultRunner::submit(const QList<Case> &cases, bool mustCrash)
{
    for (const Case &one : cases) {
        submit(one.experiment, false, [this, one, mustCrash](const RunResult &run) {
            ++m_coverage.runs;
            m_coverage.isSampled |= run.end.cut()->isSampled;
            m_coverage.isComplete &= !mustCrash || run.end.kill().has_value();
            m_take(one, run);
            Q_EMIT progressed(m_coverage, m_open);
        });
    }
}

/// A run with an error is judged only if it has done harm, as when a power cut has corrupted the file.
void FaultRunner::submit(const Experiment &experiment, bool keepsDecisions, const std::function<void(const RunResult &)> &use)
{
    const auto finished = [this, use](const RunResult &run) {
        --m_open;
        if (!run.end.hasEnded() || (run.error && !isBad(run.end.verdict()))) {
            m_coverage.error = run.error.value_or(Error{ErrorCode::Protocol, {}, {}});
            return stop();
        }
        use(run);
        if (m_open == 0)
            finish();
    };
    const auto prepare = [keepsDecisions](Run &run) {
        if (keepsDecisions)
            run.keepDecisions();
    };
    ++m_open;
    m_executor.submit({experiment, finished, prepare});
}

void FaultRunner::finish()
{
    m_executor.cancel();
    if (const Done done = std::exchange(m_done, {}))
        QMetaObject::invokeMethod(
            this, [done, coverage = m_coverage] { done(coverage); }, Qt::QueuedConnection);
}

} // namespace retrylab
