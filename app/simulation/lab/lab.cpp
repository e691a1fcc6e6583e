#include "simulation/lab/lab.h"

#include "narration/headline.h"
#include "simulation/engine/replayer.h"
#include "support/files/writeerror.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {
constexpr int kFlushMs = 33;
constexpr int kFloodFlushMs = 100, kFloodEvents = 30; // More frames would be unreadable, and would slow the run down.
constexpr int kPromptFlushes = 8;
constexpr int kMaxOwnRows = 4 * limits::trafficRequests.high; // Of a table that can be recognised as the result of a run.
constexpr int kWarmWorkers = 2; // The one that is killed and the one that takes the retry.
}

bool raisesQuestion(const Timeline &timeline)
{
    return questionNow(timeline.latest(), timeline.events().constLast()).has_value();
}

Lab::Lab(const QString &workerProgram, QObject *parent)
    : QObject(parent), m_pool(workerProgram, kWarmWorkers, true, this), m_flush(this)
{
    m_flush.setSingleShot(true);
    connect(&m_flush, &QTimer::timeout, this, [this] {
        const qint64 wait = m_prompt == 0 && m_events.size() > kFloodEvents ? kFloodFlushMs - m_sinceFlush.elapsed() : 0;
        wait > 0 ? m_flush.start(int(wait)) : flush();
    });
}

Lab::~Lab()
{
    if (const Run *run = runOnFile(); run && !run->isSettled() && run->timeline().experiment().isTraffic())
        m_own.learn(m_file, run->timeline().latest()); // Traffic is usually still running when the user quits.
}

void Lab::open(const QString &path, bool mayMake)
{
    // The link itself, so that one to nowhere is not taken for a free place.
    const QFileInfo info(path);
    Result<> usable = Done{};
    if (!mayMake || info.exists() || info.isSymLink())
        usable = LabFile::inspect(path);
    else if (const auto created = createFolder(info.absolutePath()); !created)
        usable = created;
    else
        usable = createLabFiles(path);
    if (!usable)
        return Q_EMIT failed(usable.error()); // What is there stays, with its run.
    m_run.reset();
    m_jobsInFile.clear();
    m_file = path;
    Q_EMIT opened(path);
    m_pool.replenish();
    show();
}

/// What is in the file.
void Lab::show()
{
    Experiment look;
    look.clients = 0;
    look.emptyFirst = false;
    if (const auto journal = LabFile::journalOf(m_file))
        look.file.journal = *journal;
    begin(look, Run::Unlimited);
}

void Lab::start(const Experiment &experiment, int pace, bool mayDelete)
{
    if (const QString problem = experiment.problem(); !problem.isEmpty()) {
        Q_EMIT failed({ErrorCode::BadArgument, problem, {}});
        show(); // A run that fails before it has read the file would leave the tables empty.
    } else if (mayDelete || !asksFirst(experiment, pace)) {
        begin(experiment, pace);
    }
}

/// Whatever has replaced, moved or changed the file since it was shown.
bool Lab::asksFirst(const Experiment &experiment, int pace)
{
    if (!experiment.emptyFirst || m_file.isEmpty() || WorkingCopy::isNeededFor(experiment))
        return false;
    const Run *run = runOnFile();
    const Moment now = run ? run->timeline().latest() : Moment();
    const bool isAtWork = run && !run->isSettled();
    // Its workers are changing the file, or hold its lock; or nobody has touched it since.
    if (run && m_own.learn(m_file, now) && (isAtWork ? !now.error() : run->hasSeenAll()))
        return false;
    const Journal present = LabFile::journalOf(m_file).value_or(Journal::Delete);
    const auto file = LabFile::open(m_file, {present, Synchronous::Full, isAtWork ? 0 : FileWatcher::longestLookMs});
    const auto found = file ? (*file)->read(kMaxOwnRows) : file.error();
    if (found ? found->damage.any() || m_own.include(m_file, *found) : found.error().code != ErrorCode::Locked)
        return false; // If anything is wrong with the file, the run will say it.
    if (found || isAtWork)
        Q_EMIT othersRows(experiment, pace, found ? found->counts : now.counts());
    else
        Q_EMIT failed(found.error());
    if (!isAtWork)
        Q_EMIT settled(m_mark);
    return true;
}

/// What the run before knows of the jobs that it leaves to this one.
Experiment Lab::withKnownJobs(Experiment experiment) const
{
    if (experiment.emptyFirst || experiment.clients == 0)
        return experiment;
    for (const Moment::Job &job : m_jobsInFile) {
        if (job.origin.hasKey() && !experiment.madeFor.contains(job.row.id))
            experiment.madeFor.insert(job.row.id, {job.origin.scope, job.origin.rid, job.row.payload});
    }
    return experiment;
}

void Lab::begin(const Experiment &wanted, int pace)
{
    if (const Run *run = runOnFile()) {
        m_jobsInFile = run->timeline().latest().jobs();
        if (!run->isSettled()) // The next run may be on a copy, and only the one after it asks whose rows these are.
            m_own.learn(m_file, run->timeline().latest());
    }
    const Experiment experiment = withKnownJobs(wanted);
    const bool usesCopy = WorkingCopy::isNeededFor(experiment);
    const bool otherJournal = m_run && m_run->timeline().experiment().file.journal != experiment.file.journal;
    m_run.reset();
    m_deferred.reset();
    // Its workers are closing the file; the journal mode cannot change before the last one has.
    if (otherJournal || (usesCopy && !experiment.emptyFirst))
        m_pool.clear();
    m_copy.discard();
    m_cutFolder = experiment.isTraffic() ? std::make_unique<ScratchFolder>() : nullptr;
    m_hasLeftFile = false;
    m_events.clear();
    m_flush.stop();
    m_takenIn = true;
    m_prompt = kPromptFlushes;
    Q_EMIT runStarted(experiment);
    const Result<QString> file = m_file.isEmpty() ? Result<QString>(Error{ErrorCode::NoLabFile, {}, {}})
        : m_cutFolder && !m_cutFolder->isValid() ? m_cutFolder->error()
        : usesCopy                                ? m_copy.make(m_file, experiment)
                                                  : Result<QString>(m_file);
    Q_EMIT copyChanged(file && usesCopy ? *file : QString());
    if (!file) {
        Q_EMIT failed(file.error());
        Q_EMIT settled(m_mark);
        return;
    }
    const auto earlier = std::exchange(m_toTakeUp, std::nullopt);
    const bool resumes = earlier && earlier->recording.experiment == experiment;
    const RunOptions options{.staysSavable = true, .cutFolder = m_cutFolder ? m_cutFolder->path() : QString()};
    m_run = std::make_unique<Run>(experiment, *file, m_pool, resumes ? Replayer::optionsFor(earlier->recording, options) : options);
    connect(m_run.get(), &Run::happened, this, [this](const Event &event) {
        if (event.powerCut)
            leaveFile();
        if (event.cut)
            Q_EMIT copyChanged(m_run->file());
        m_events.append(event);
        if (event.kind == EventKind::RunStarted || event.powerCut)
            flush(); // What follows at once may take seconds with a large file: to check whether it is intact.
        else
            flushSoon();
    });
    connect(m_run.get(), &Run::settled, this, [this] {
        flush();
        if (runOnFile())
            m_own.learn(m_file, m_run->timeline().latest());
        Q_EMIT settled(m_mark);
    });
    connect(m_run.get(), &Run::choicesChanged, this, [this](const QList<Choice> &choices) {
        flush();
        Q_EMIT choicesChanged(choices);
    });
    connect(m_run.get(), &Run::questionRaised, this, [this] {
        flush();
        Q_EMIT questionRaised();
    });
    connect(m_run.get(), &Run::targetReached, this, [this] {
        flush();
        Q_EMIT paused();
    });
    m_run->setStepsInto(m_stepsInto);
    setAsks(m_asks);
    if (resumes)
        lead(*m_run, *earlier);
    m_run->setPace(pace);
    m_run->start();
}

/// Traffic has lost its power. The lab file keeps the rows that it has now.
void Lab::leaveFile()
{
    if (const Run *run = runOnFile()) {
        m_own.learn(m_file, run->timeline().latest());
        m_jobsInFile = run->timeline().latest().jobs();
        m_hasLeftFile = true;
    }
}

void Lab::resume(const Recording &earlier, qsizetype after, const std::function<void(Run &)> &then)
{
    if (const QString problem = Replayer::problemOf(earlier, after); !problem.isEmpty()) {
        Q_EMIT failed({ErrorCode::BadArgument, problem, {}});
        Q_EMIT settled(m_mark);
        return;
    }
    m_toTakeUp = {earlier, after, then};
    m_toTakeUp->recording.experiment.emptyFirst = true; // What was in the file then comes back, and nothing else stays.
    const Experiment again = m_toTakeUp->recording.experiment;
    start(again, Run::Paused); // It may have to ask first.
}

void Lab::lead(Run &run, const Earlier &earlier)
{
    auto *leader = new Replayer(run, earlier.recording, earlier.after, &run);
    connect(leader, &Replayer::failed, this, &Lab::failed);
    m_deferred.emplace();
    const auto letGo = [this, &run](const std::function<void(Run &)> &then) {
        const auto deferred = std::exchange(m_deferred, std::nullopt).value_or(QList<std::function<void(Run &)>>());
        run.setStepsInto(m_stepsInto);
        setAsks(m_asks);
        if (then)
            then(run);
        for (const auto &action : deferred)
            action(run);
    };
    connect(leader, &Replayer::arrived, this, [letGo, then = earlier.then] { letGo(then); });
    connect(leader, &Replayer::failed, this, [letGo] { letGo({}); });
    connect(&run, &Run::happened, leader, [this](const Event &event) {
        if (event.kind == EventKind::Failed) // It may never arrive.
            m_deferred.reset();
    });
}

void Lab::takenIn()
{
    m_takenIn = true;
    if (!m_events.isEmpty())
        flushSoon();
}

void Lab::flushSoon()
{
    // The first ones at once, since someone waits for them; then no more often than a screen can show.
    if (!m_takenIn || m_flush.isActive())
        return;
    const bool prompt = m_prompt > 0 || !m_sinceFlush.isValid();
    m_flush.start(prompt ? 0 : int(std::clamp<qint64>(kFlushMs - m_sinceFlush.elapsed(), 0, kFlushMs)));
}

void Lab::onRun(const std::function<void(Run &)> &what)
{
    if (m_run && m_deferred)
        m_deferred->append(what);
    else if (m_run)
        what(*m_run);
}

void Lab::onPausedRun(const std::function<void(Run &)> &what)
{
    onRun([](Run &run) { run.setPace(Run::Paused); });
    continueRun(what);
}

void Lab::continueRun(const std::function<void(Run &)> &what)
{
    onRun([this, what](Run &run) {
        what(run);
        if (run.isSettled())
            Q_EMIT settled(m_mark);
    });
}

void Lab::setStepsInto(bool into)
{
    m_stepsInto = into;
    if (m_run)
        m_run->setStepsInto(into);
}

void Lab::setAsks(bool asks)
{
    m_asks = asks;
    if (m_run)
        m_run->pauseAfterCrash(asks ? raisesQuestion : Run::PausePredicate());
}

void Lab::reconcile()
{
    if (m_run)
        continueRun([](Run &run) { run.reconcile(); });
    else
        Q_EMIT settled(m_mark);
}

void Lab::reset(const Experiment &experiment)
{
    Experiment empty = experiment;
    empty.clients = 0;
    empty.emptyFirst = true;
    empty.request = Experiment().request; // Nothing is sent, so an invalid request must not prevent the reset.
    empty.policy = {};
    if (!asksFirst(empty, Run::Unlimited)) {
        Q_EMIT settled(m_mark); // Before the empty tables are shown, so that the next Step starts a run.
        begin(empty, Run::Unlimited);
    } else if (isOnCopy()) {
        show();
    }
}

void Lab::runCases(int set, const QList<Case> &cases)
{
    m_batch.reset();
    m_caseFolder = std::make_unique<ScratchFolder>();
    if (!m_caseFolder->isValid()) {
        Q_EMIT caseFailed(set, 0, m_caseFolder->error());
        Q_EMIT casesEnded(set);
        return;
    }
    m_batch = std::make_unique<RunExecutor>(m_caseFolder->path(), m_pool, 1);
    submitBatch(*m_batch, cases, [this, set](int index, const RunResult &run) {
        const bool isLast = m_batch->isIdle();
        if (run.isAborted())
            Q_EMIT caseFailed(set, index, *run.error);
        else
            Q_EMIT caseEnded(set, index, run.recording, outcomeOf(run.end));
        if (isLast)
            Q_EMIT casesEnded(set);
    });
    if (cases.isEmpty())
        Q_EMIT casesEnded(set);
}

void Lab::cancelCases()
{
    m_batch.reset();
}

void Lab::flush()
{
    m_flush.stop();
    if (m_prompt > 0)
        --m_prompt;
    if (m_events.isEmpty())
        return;
    m_takenIn = false;
    m_sinceFlush.start();
    Q_EMIT happened(std::exchange(m_events, {}));
}

} // namespace retrylab
