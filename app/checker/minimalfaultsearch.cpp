#include "checker/minimalfaultsearch.h"

#include <QCryptographicHash>
#include <QDir>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

constexpr int kLateMs = 1000; ///< After the first retry.
constexpr int kMostRuns = 30'000;
constexpr int kMostDeletions = 3; ///< Each can add a job, so the states never repeat.

/// Equal places go on in the same way: what is not chosen there is what would come next by itself.
QByteArray placeOf(const Experiment &experiment, const Run::Decision &decision)
{
    QCryptographicHash hash(QCryptographicHash::Sha1);
    hash.addData(decision.state);
    hash.addData(scheduleText({decision.chosen}).toUtf8());
    hash.addData(QByteArray::number(experiment.clients) + ' ' + QByteArray::number(experiment.firstTryDelayMs));
    return hash.result();
}

} // namespace

MinimalFaultSearch::MinimalFaultSearch(const Experiment &given, const QList<FaultKind> &means, Goal goal, QString folder,
                                       WorkerPool &pool, QObject *parent)
    : QObject(parent), m_faultKinds(means), m_goal(std::move(goal)), m_folder(std::move(folder)), m_pool(pool),
      m_lanes(std::size_t(runsAtATime))
{
    Experiment base = given;
    base.countedClock = true;
    base.emptyFirst = false;
    base.askAgain = false;
    m_given = base;
    m_now.append({base, 0, 0});
}

MinimalFaultSearch::~MinimalFaultSearch()
{
    for (Lane &lane : m_lanes)
        removeLabFiles(lane.file);
}

/// What can be done before the run begins, or when it is over; in this order, so that no two come twice.
void MinimalFaultSearch::openSettings(const Attempt &before)
{
    const auto open = [&](auto change) {
        Attempt next = before;
        ++next.acts;
        change(next);
        m_next.append(next);
    };
    const bool isLate = before.experiment.firstTryDelayMs > m_given.firstTryDelayMs;
    if (m_faultKinds.contains(FaultKind::Clients) && before.experiment.clients == m_given.clients && !isLate) {
        open([](Attempt &next) {
            next.experiment.clients += 1;
            next.experiment.sharedRequest = true;
            next.experiment.workers = std::max(next.experiment.workers, next.experiment.clients);
        });
    }
    if (m_faultKinds.contains(FaultKind::Messages) && !isLate)
        open([](Attempt &next) { next.experiment.firstTryDelayMs += kLateMs; });
    if (m_faultKinds.contains(FaultKind::Clock) && m_given.keepSeconds)
        open([this](Attempt &next) { next.waitSeconds = *m_given.keepSeconds; });
}

void MinimalFaultSearch::openDeletion(const Attempt &before)
{
    if (!m_faultKinds.contains(FaultKind::Deletion) || before.acts >= m_maxFaults)
        return;
    if (before.deletions == kMostDeletions) {
        m_pruned = true;
        return;
    }
    Attempt next = before;
    ++next.acts;
    ++next.deletions;
    m_next.append(next);
}

void MinimalFaultSearch::start()
{
    startNext();
}

void MinimalFaultSearch::startNext()
{
    if (m_ended)
        return;
    if (m_now.isEmpty()) {
        m_now = std::exchange(m_next, {});
        if (m_now.isEmpty() || m_now.constFirst().acts > m_maxFaults)
            return end({}, {}, !m_pruned);
    }
    Q_EMIT progressed(m_runs, m_now.constFirst().acts);
    if (m_runs >= kMostRuns)
        return end({}, {}, false);
    for (std::size_t i = 0; i < m_lanes.size() && !m_now.isEmpty(); ++i) {
        Lane &lane = m_lanes[i];
        ++m_runs;
        removeLabFiles(lane.file);
        lane = Lane{m_now.takeFirst(), nullptr, QDir(m_folder).filePath(QStringLiteral("attempt-%1.sqlite").arg(++m_files))};
        if (const auto made = LabFile::create(lane.file, lane.attempt.experiment.design.recordKey, LabFile::Care::Scratch); !made)
            return end({}, made.error(), false);
        lane.run = std::make_unique<Run>(lane.attempt.experiment, lane.file, m_pool);
        lane.run->keepDecisions();
        // Where it has come to a place that was seen, it ends as that run did: not as it should.
        lane.run->endWhere([this, &lane](const QByteArray &) {
            return !lane.attempt.hasFollowUp() &&
                   m_seen.contains(placeOf(lane.attempt.experiment, lane.run->decisions().constLast()));
        });
        // Queued: the run must have left its own code before it is deleted.
        connect(
            lane.run.get(), &Run::settled, this, [this, i] { settled(i); }, Qt::QueuedConnection);
        lane.run->start();
    }
}

void MinimalFaultSearch::settled(std::size_t index)
{
    Lane &lane = m_lanes[index];
    if (m_ended || !lane.run || !lane.run->isSettled() || lane.hasEnded)
        return;
    if (lane.attempt.waitSeconds > 0 && !std::exchange(lane.hasWaited, true)) {
        lane.run->moveClock(lane.attempt.waitSeconds);
        return lane.run->askAgain(lane.attempt.experiment.request);
    }
    if (lane.deletionsDone < lane.attempt.deletions) {
        ++lane.deletionsDone;
        lane.run->deleteRecords();
        const Moment &now = lane.run->timeline().latest();
        lane.attempt.endsWithDeletion = m_goal(now);
        if (!lane.attempt.endsWithDeletion && !now.error())
            return lane.run->askAgain(lane.attempt.experiment.request);
    }
    lane.hasEnded = true;
    if (std::none_of(m_lanes.begin(), m_lanes.end(), [](const Lane &one) { return one.run && !one.hasEnded; }))
        takeAll();
}

/// In order, however fast each was: so the search goes the same way every time.
void MinimalFaultSearch::takeAll()
{
    for (Lane &lane : m_lanes) {
        if (!lane.run)
            continue;
        const Moment &now = lane.run->timeline().latest();
        if (const auto &error = now.error())
            return end({}, error, false);
        if (!lane.run->isCutShort() && m_goal(now))
            return end(lane.attempt, {}, true);
        if (!lane.attempt.hasFollowUp()) {
            if (lane.attempt.experiment.schedule.isEmpty())
                openSettings(lane.attempt);
            branch(lane);
        }
        if (!lane.run->isCutShort())
            openDeletion(lane.attempt);
        lane.run.reset();
    }
    startNext();
}

/// Everything else that could have been done since its last act.
void MinimalFaultSearch::branch(const Lane &lane)
{
    const QList<Run::Decision> &decisions = lane.run->decisions();
    Schedule path;
    for (const Run::Decision &decision : decisions) {
        if (path.size() >= lane.attempt.experiment.schedule.size()) {
            const QByteArray place = placeOf(lane.attempt.experiment, decision);
            if (m_seen.contains(place))
                return; // From here on it went as another did.
            m_seen.insert(place);
            for (const Choice &other : decision.choices) {
                const auto means = faultKindOf(other.kind);
                if (other == decision.chosen || !means || !m_faultKinds.contains(*means))
                    continue;
                Attempt next = lane.attempt;
                next.experiment.schedule = path + Schedule{other};
                ++next.acts;
                m_next.append(next);
            }
        }
        path.append(decision.chosen);
    }
}

void MinimalFaultSearch::end(const std::optional<Attempt> &shortest, const std::optional<Error> &error, bool complete)
{
    if (std::exchange(m_ended, true))
        return;
    for (Lane &lane : m_lanes)
        lane.run.reset();
    Q_EMIT finished({shortest, m_runs, complete, error});
}

} // namespace retrylab
