#include "course/lessons/lessonrunner.h"

#include "course/lessons/tasks.h"
#include "model/history/timeline.h"

#include <algorithm>

namespace retrylab {

namespace {
/// A lesson waits for it: enough commits to count their syncs, enough states to see each kind of end.
constexpr int kCommits = 3;
constexpr int kMaxScheduleRuns = 20'000;
}

LessonRunner::LessonRunner(const QString &workerProgram, QObject *parent)
    : QObject(parent), m_pool(workerProgram, 1, true, this)
{
    m_pool.forkWorkers();
}

LessonRunner::~LessonRunner() = default;

void LessonRunner::start(const QList<LessonRun> &runs)
{
    cancel();
    m_runs = runs;
    m_folder = std::make_unique<ScratchFolder>();
    if (!m_folder->isValid())
        return end(m_folder->error());
    m_executor = std::make_unique<RunExecutor>(m_folder->path(), m_pool);
    m_pool.replenish();
    startNext();
}

void LessonRunner::cancel()
{
    m_executor.reset();
    m_search.reset();
    m_repairChecker.reset();
    m_pool.clear(); // They may have a file of the folder open.
    m_folder.reset();
    m_findings.clear();
    m_runs.clear();
    m_at = 0;
}

void LessonRunner::startNext()
{
    Q_EMIT progressed(m_at, int(m_runs.size()));
    if (m_at == m_runs.size())
        return end(std::nullopt);
    const LessonRun &run = present();
    m_findings[run.id] = {};
    m_followUp = 0;
    if (run.kind == LessonRun::Kind::Processes || run.kind == LessonRun::Kind::Traffic)
        return startProcesses(experimentToShow());
    if (run.kind == LessonRun::Kind::PowerCut) {
        LevelTableOptions options;
        options.folder = m_folder->path();
        options.commits = kCommits;
        options.stop = m_stop.get_token();
        const auto cell = measureLevel(run.experiment.file, options);
        if (!cell)
            return end(cell.error());
        m_findings[run.id].cut = *cell;
        return startProcesses(run.illustration());
    }
    if (run.kind == LessonRun::Kind::Attack) {
        m_repairChecker = std::make_unique<RepairChecker>(run.experiment, run.mends.value_or(run.experiment.design), m_pool);
        connect(m_repairChecker.get(), &RepairChecker::finished, this, &LessonRunner::attacked, Qt::QueuedConnection);
        return m_repairChecker->start();
    }
    m_search = std::make_unique<ScheduleSearch>(run.experiment, ScheduleOptions{.maxRuns = kMaxScheduleRuns}, m_folder->path(), m_pool, runsAtATime);
    // Queued, here and below: the sender must have left its own code before it is deleted.
    connect(m_search.get(), &ScheduleSearch::finished, this, &LessonRunner::searched, Qt::QueuedConnection);
    m_search->start();
}

void LessonRunner::attacked(const RepairResult &result, const std::optional<Error> &error)
{
    if (!m_repairChecker || sender() != m_repairChecker.get())
        return;
    m_repairChecker.reset();
    if (error)
        return end(error);
    const QString moment = present().moments().constFirst();
    Finding &finding = m_findings[present().id];
    finding.mended = result;
    if (result.end == RepairResult::End::Holds)
        return startProcesses(experimentToShow());
    finding.recording = result.shown;
    finding.events.insert(moment, result.shown.events.size());
    finding.moments.insert(moment, endOf(result.shown));
    ++m_at;
    startNext();
}

/// The shortest way to the worst end is run once more, to be looked at.
void LessonRunner::searched(const ScheduleReport &report)
{
    if (!m_search || sender() != m_search.get())
        return;
    m_search.reset();
    if (report.error || report.classes.isEmpty())
        return end(report.error);
    m_findings[present().id].schedules = report;
    Experiment experiment = present().experiment;
    experiment.schedule = report.classes.constFirst().shortest;
    startProcesses(experiment);
}

/// A repaired design is shown under the fault that broke the original, if an earlier run has found one.
Experiment LessonRunner::experimentToShow() const
{
    const LessonRun &run = present();
    const auto original = m_findings.constFind(originalRunId(run.id));
    return original == m_findings.cend() ? run.experiment : underSameFault(run.experiment, original->recording.experiment);
}

void LessonRunner::startProcesses(const Experiment &experiment)
{
    const auto keep = [this](const RunResult &result) {
        if (result.error)
            return end(result.error);
        m_findings[present().id].recording = result.recording;
        ++m_at;
        startNext();
    };
    m_executor->submit({.experiment = experiment, .finished = keep, .followUp = [this](Run &run) { return followUp(run); }});
}

/// Notes the moment at which the run has settled, and starts the lesson's next action on it, if there is one.
bool LessonRunner::followUp(Run &live)
{
    const Timeline &timeline = live.timeline();
    const LessonRun &run = present();
    Finding &finding = m_findings[run.id];
    if (run.kind == LessonRun::Kind::PowerCut)
        return false; // Its facts come from the measurement.
    if (run.kind == LessonRun::Kind::Schedules) {
        note(live, QStringLiteral("shortest"));
    } else if (m_followUp == 0) {
        // Just after the kill: the first event that knows what it left.
        for (qsizetype at = 1; at <= timeline.events().size() && timeline.latest().kill(); ++at) {
            const auto kind = timeline.events()[at - 1].kind;
            if (kind != EventKind::FileRead && kind != EventKind::Killed)
                continue;
            const Moment moment = timeline.at(at);
            if (moment.kill() && moment.kill()->counts) {
                finding.events.insert(QStringLiteral("killed"), at);
                finding.moments.insert(QStringLiteral("killed"), moment);
                break;
            }
        }
        note(live, QStringLiteral("end"));
    } else {
        note(live, run.then[m_followUp - 1].id);
    }
    if (run.kind != LessonRun::Kind::Processes || m_followUp == run.then.size())
        return false;
    const LessonRun::FollowUp &next = run.then[m_followUp++];
    Request request = run.experiment.request;
    if (!next.payload.isEmpty())
        request.payload = next.payload;
    switch (next.kind) {
    case LessonRun::FollowUp::Kind::Ask: live.askAgain(request); break;
    case LessonRun::FollowUp::Kind::DeleteRecords: live.deleteRecords(); break;
    case LessonRun::FollowUp::Kind::Wait: live.moveClock(next.seconds); break;
    case LessonRun::FollowUp::Kind::Reconcile: live.reconcile(); break;
    }
    return true;
}

void LessonRunner::note(const Run &run, const QString &moment)
{
    Finding &finding = m_findings[present().id];
    finding.events.insert(moment, run.timeline().events().size());
    finding.moments.insert(moment, run.timeline().latest());
}

void LessonRunner::end(const std::optional<Error> &error)
{
    const Findings findings = m_findings;
    cancel();
    Q_EMIT finished(findings, error);
}

} // namespace retrylab
