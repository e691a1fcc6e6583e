#include "lessons/lessonrunner.h"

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
        return end(Error{ErrorCode::CannotCreate, m_folder->path(), m_folder->errorString()});
    m_pool.replenish();
    startNext();
}

void LessonRunner::cancel()
{
    m_run.reset();
    m_search.reset();
    m_repairChecker.reset();
    m_pool.clear(); // They may have a file of the folder open.
    m_folder.reset();
    m_findings.clear();
    m_runs.clear();
    m_at = 0;
    m_files = 0;
}

void LessonRunner::startNext()
{
    Q_EMIT progressed(m_at, int(m_runs.size()));
    if (m_at == m_runs.size())
        return end(std::nullopt);
    const LessonRun &run = present();
    m_findings[run.id] = {};
    m_followUp = 0;
    if (run.kind == LessonRun::Kind::Processes)
        return startProcesses(run.experiment);
    if (run.kind == LessonRun::Kind::PowerCut) {
        LevelTableOptions options;
        options.folder = m_folder->path();
        options.commits = kCommits;
        options.stop = m_stop.get_token();
        const auto cell = measureLevel(run.experiment.file, options);
        if (!cell)
            return end(cell.error());
        m_findings[run.id].cut = *cell;
        ++m_at;
        QMetaObject::invokeMethod(this, [this, runs = m_runs] { // So that a cancel() can come between.
            if (runs == m_runs && !m_runs.isEmpty())
                startNext();
        }, Qt::QueuedConnection);
        return;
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

void LessonRunner::startProcesses(const Experiment &wanted)
{
    const QString file = m_folder->filePath(QStringLiteral("lesson-%1.sqlite").arg(++m_files));
    if (const auto made = LabFile::create(file, wanted.design.recordKey, LabFile::Care::Scratch); !made)
        return end(made.error());
    Experiment experiment = wanted;
    experiment.emptyFirst = false;
    experiment.countedClock = true; // What a lesson says holds on a slow machine, too: nobody gives up there sooner.
    m_run = std::make_unique<Run>(experiment, file, m_pool);
    connect(m_run.get(), &Run::settled, this, &LessonRunner::settled, Qt::QueuedConnection);
    m_run->start();
}

void LessonRunner::settled()
{
    if (!m_run || sender() != m_run.get() || !m_run->isSettled())
        return;
    const Timeline &timeline = m_run->timeline();
    const LessonRun &run = present();
    Finding &finding = m_findings[run.id];
    if (run.kind == LessonRun::Kind::Schedules) {
        note(QStringLiteral("shortest"));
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
        note(QStringLiteral("end"));
    } else {
        note(run.then[m_followUp - 1].id);
    }
    if (const auto error = timeline.latest().error())
        return end(error);
    while (run.kind == LessonRun::Kind::Processes && m_followUp < run.then.size()) {
        const LessonRun::FollowUp &next = run.then[m_followUp++];
        Request request = run.experiment.request;
        if (!next.payload.isEmpty())
            request.payload = next.payload;
        switch (next.kind) {
        case LessonRun::FollowUp::Kind::Ask: m_run->askAgain(request); break;
        case LessonRun::FollowUp::Kind::DeleteRecords: m_run->deleteRecords(); break;
        case LessonRun::FollowUp::Kind::Wait: m_run->moveClock(next.seconds); break;
        case LessonRun::FollowUp::Kind::Reconcile: m_run->reconcile(); break;
        }
        if (!m_run->isSettled())
            return; // It will be.
        note(next.id);
        if (const auto error = timeline.latest().error())
            return end(error);
    }
    finding.recording = m_run->recording();
    m_run.reset();
    ++m_at;
    startNext();
}

void LessonRunner::note(const QString &moment)
{
    Finding &finding = m_findings[present().id];
    finding.events.insert(moment, m_run->timeline().events().size());
    finding.moments.insert(moment, m_run->timeline().latest());
}

void LessonRunner::end(const std::optional<Error> &error)
{
    const Findings findings = m_findings;
    cancel();
    Q_EMIT finished(findings, error);
}

} // namespace retrylab
