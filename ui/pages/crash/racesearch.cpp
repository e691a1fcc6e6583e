#include "pages/crash/racesearch.h"

#include "simulation/search/sweepsettings.h"

namespace retrylab {

RaceSearch::RaceSearch(const QString &workerProgram, QObject *parent)
    : QObject(parent), m_runner(workerProgram, [this](const Error &error) { fail(error); })
{
}

void RaceSearch::start(const Experiment &settings)
{
    m_race = raceOf(sweepSettings(settings), 2);
    m_report.reset();
    m_isRunning = true;
    Q_EMIT runningChanged();
    m_runner.start([this, race = m_race](const QString &folder, WorkerPool &pool, const BackgroundTask::Context &context) {
        auto search = std::make_shared<ScheduleSearch>(race, ScheduleOptions(), folder, pool, runsAtATime);
        connect(search.get(), &ScheduleSearch::finished, search.get(),
                [this, context](const ScheduleReport &report) { context.post([this, report] { finish(report); }); });
        search->start();
        return search;
    });
}

void RaceSearch::stop()
{
    m_runner.stop();
    if (std::exchange(m_isRunning, false))
        Q_EMIT runningChanged();
}

void RaceSearch::fail(const Error &error)
{
    stop();
    Q_EMIT failed(error);
}

void RaceSearch::finish(const ScheduleReport &report)
{
    if (report.error)
        return fail(*report.error);
    stop();
    m_report = report;
    if (report.breaking())
        m_race.schedule = report.classes.constFirst().shortest;
    Q_EMIT found(m_race);
}

void RaceSearch::addCoverage(Headline &headline, const Moment &moment) const
{
    if (!m_report || m_report->breaking() || headline.verdict != Judgement(Verdict::Once) || moment.experiment() != m_race)
        return;
    if (m_report->complete) {
        headline.detail = tr("No interleaving of two workers fails. The search did not include crashes.");
    } else {
        headline.detail = tr("No failure in %L1 runs, but the search stopped at its limit.").arg(m_report->runs);
        headline.verdict = {Verdict::Once, Qualifier::Pending};
    }
}

} // namespace retrylab
