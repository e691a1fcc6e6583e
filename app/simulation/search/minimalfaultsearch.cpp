#include "simulation/search/minimalfaultsearch.h"

#include <QCryptographicHash>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

constexpr int kLateMs = 1000; ///< Long enough for a request to arrive after the first retry.
constexpr int kMaxRuns = 30'000;
constexpr int kMaxDeletions = 3; ///< Each can add a job, so the states never repeat.

/// Runs with equal keys continue in the same way under the default schedule.
QByteArray expansionKey(const Experiment &experiment, const Decision &decision)
{
    QCryptographicHash hash(QCryptographicHash::Sha1);
    hash.addData(decision.state);
    hash.addData(scheduleText({decision.chosen}).toUtf8());
    hash.addData(QByteArray::number(experiment.clients) + ' ' + QByteArray::number(experiment.firstTryDelayMs));
    return hash.result();
}

} // namespace

MinimalFaultSearch::MinimalFaultSearch(const Experiment &given, const QList<FaultKind> &faultKinds, Goal goal, QString folder,
                                       WorkerPool &pool, QObject *parent)
    : QObject(parent), m_given(given), m_faultKinds(faultKinds), m_goal(std::move(goal)), m_executor(std::move(folder), pool)
{
    m_given.emptyFirst = false;
    m_given.askAgain = false;
    m_level.append({m_given, 0, 0});
}

void MinimalFaultSearch::startWave()
{
    if (m_level.isEmpty()) {
        m_level = std::exchange(m_nextLevel, {});
        if (m_level.isEmpty() || m_level.constFirst().faults > m_maxFaults)
            return end({}, {}, !m_pruned);
    }
    Q_EMIT progressed(m_runs, m_level.constFirst().faults);
    if (m_runs >= kMaxRuns)
        return end({}, {}, false);
    for (int i = 0; i < m_executor.concurrency() && !m_level.isEmpty(); ++i)
        submit(m_level.takeFirst());
}

void MinimalFaultSearch::submit(const FaultPlan &plan)
{
    ++m_runs;
    const auto shared = std::make_shared<FaultPlan>(plan);
    const auto collect = [this, shared](const RunResult &result) {
        m_wave.append({*shared, result});
        if (m_executor.isIdle())
            takeWave();
    };
    // From an expanded state, the run would end like an earlier one, which missed the goal.
    const auto isKnown = [this, shared](const Decision &decision) {
        return !shared->hasFollowUp() && m_expanded.contains(expansionKey(shared->experiment, decision));
    };
    const auto followUp = [this, shared, wait = plan.waitSeconds, deletions = plan.deletions](Run &run) mutable {
        if (wait > 0) {
            run.moveClock(std::exchange(wait, 0));
        } else if (deletions-- > 0) {
            run.deleteRecords();
            shared->endsWithDeletion = m_goal(run.timeline().latest());
        } else {
            return false;
        }
        if (shared->endsWithDeletion || run.timeline().latest().error())
            return false;
        run.askAgain(shared->experiment.request);
        return true;
    };
    m_executor.submit({plan.experiment, collect, [isKnown](Run &run) { run.keepDecisions(isKnown); }, followUp});
}

void MinimalFaultSearch::takeWave()
{
    for (const auto &[plan, run] : std::exchange(m_wave, {})) {
        if (run.error)
            return end({}, run.error, false);
        if (!run.isCutShort && m_goal(run.end))
            return end(plan, {}, true);
        if (!plan.hasFollowUp()) {
            if (plan.experiment.schedule.isEmpty())
                addSettingFaults(plan);
            addScheduleFaults(plan, run.decisions);
        }
        if (!run.isCutShort)
            addDeletion(plan);
    }
    startWave();
}

/// Faults that apply before or after the run. They are added in a fixed order, so that no combination appears twice.
void MinimalFaultSearch::addSettingFaults(const FaultPlan &plan)
{
    const auto add = [&]() -> FaultPlan & {
        FaultPlan &next = m_nextLevel.emplaceBack(plan);
        ++next.faults;
        return next;
    };
    const bool isLate = plan.experiment.firstTryDelayMs > m_given.firstTryDelayMs;
    if (m_faultKinds.contains(FaultKind::Clients) && plan.experiment.clients == m_given.clients && !isLate) {
        Experiment &race = add().experiment;
        race.clients += 1;
        race.sharedRequest = true;
        race.workers = std::max(race.workers, race.clients);
    }
    if (m_faultKinds.contains(FaultKind::Messages) && !isLate)
        add().experiment.firstTryDelayMs += kLateMs;
    if (m_faultKinds.contains(FaultKind::Clock) && m_given.keepSeconds)
        add().waitSeconds = *m_given.keepSeconds;
}

/// Every allowed alternative at each decision after the plan's last fault.
void MinimalFaultSearch::addScheduleFaults(const FaultPlan &plan, const QList<Decision> &decisions)
{
    Schedule path;
    for (const Decision &decision : decisions) {
        if (path.size() >= plan.experiment.schedule.size()) {
            const QByteArray key = expansionKey(plan.experiment, decision);
            if (m_expanded.contains(key))
                return;
            m_expanded.insert(key);
            for (const Choice &other : decision.choices) {
                const auto kind = faultKindOf(other.kind);
                if (other == decision.chosen || !kind || !m_faultKinds.contains(*kind))
                    continue;
                FaultPlan &next = m_nextLevel.emplaceBack(plan);
                next.experiment.schedule = path + Schedule{other};
                ++next.faults;
            }
        }
        path.append(decision.chosen);
    }
}

void MinimalFaultSearch::addDeletion(const FaultPlan &plan)
{
    if (!m_faultKinds.contains(FaultKind::Deletion) || plan.faults >= m_maxFaults)
        return;
    if (plan.deletions == kMaxDeletions) {
        m_pruned = true;
        return;
    }
    FaultPlan &next = m_nextLevel.emplaceBack(plan);
    ++next.faults;
    ++next.deletions;
}

void MinimalFaultSearch::end(const std::optional<FaultPlan> &shortest, const std::optional<Error> &error, bool complete)
{
    Q_EMIT finished({shortest, m_runs, complete, error});
}

} // namespace retrylab
