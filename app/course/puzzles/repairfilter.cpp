#include "course/puzzles/repairfilter.h"

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

/// The steps without those that cannot change an effect or a reply: lookups in a store that is never written, writes to one that
/// is never read, and an age limit that no test run reaches.
QList<Step> essentialSteps(const Experiment &experiment)
{
    const Design &design = experiment.design;
    QList<Step> steps = design.steps;
    for (const auto &[read, write] : {std::pair(Step::LookUpMemory, Step::Remember), {Step::LookUpCache, Step::KeepInCache}}) {
        const bool canFail = callsService(read) && experiment.service != ServiceFate::Up;
        if (!canFail && (!steps.contains(read) || !steps.contains(write))) {
            steps.removeAll(read);
            steps.removeAll(write);
        }
    }
    if (design.maxAgeSeconds >= Design().maxAgeSeconds && design.leaseSeconds == 0 && !experiment.retryAfterSeconds)
        steps.removeAll(Step::CheckAge);
    return steps;
}

bool hasStepsForTheWorkOf(const Design &before, const Design &after)
{
    return (before.itemCount() == 0 || after.itemCount() > 0) && (!before.charges() || after.charges()) &&
           (!before.sendsMail() || after.sendsMail());
}

} // namespace

RepairFilter::RepairFilter(const Experiment &given, WorkerPool &pool) : m_given(given), m_executor(m_folder.path(), pool) {}

Experiment RepairFilter::experimentWith(const QList<Step> &steps) const
{
    Experiment experiment = m_given;
    experiment.design.setSteps(steps);
    return experiment;
}

void RepairFilter::start(const QList<QList<Step>> &candidates)
{
    m_candidates = candidates;
    m_candidates.removeIf([this](const QList<Step> &steps) {
        const Design design = experimentWith(steps).design;
        return problemOf(design) || !hasStepsForTheWorkOf(m_given.design, design);
    });
    if (!m_folder.isValid())
        return finish(m_folder.error());
    m_next = 0;
    for (int i = 0; i < m_executor.concurrency(); ++i)
        testNext();
    if (m_executor.isIdle())
        finish({});
}

void RepairFilter::testNext()
{
    while (m_next < m_candidates.size()) {
        const Experiment experiment = experimentWith(m_candidates[m_next++]);
        if (const auto [entry, isNew] = m_isRefuted.emplace(essentialSteps(experiment), false); isNew)
            return tryKillPoints(entry->first, killPointCases(experiment));
    }
}

void RepairFilter::tryKillPoints(const QList<Step> &essential, QList<Case> untried)
{
    const auto best = std::ranges::max_element(untried, {}, [this](const Case &one) { return m_refutations.value(one.id); });
    const Case next = untried.takeAt(best - untried.begin());
    const auto judge = [this, essential, untried, id = next.id](const RunResult &run) {
        if (run.isAborted())
            return finish(run.error);
        const Verdict verdict = run.end.verdict();
        const bool isRefuted = verdict == Verdict::Duplicate || verdict == Verdict::Lost;
        if (!isRefuted && !untried.isEmpty())
            return tryKillPoints(essential, untried);
        m_isRefuted[essential] = isRefuted;
        m_refutations[id] += isRefuted ? 1 : 0;
        testNext();
        if (m_executor.isIdle())
            finish({});
    };
    m_executor.submit({next.experiment, judge});
}

void RepairFilter::finish(const std::optional<Error> &error)
{
    m_executor.cancel();
    QList<QList<Step>> remaining = std::exchange(m_candidates, {});
    remaining.removeIf([&](const QList<Step> &steps) { return error || m_isRefuted[essentialSteps(experimentWith(steps))]; });
    QMetaObject::invokeMethod(
        this, [this, remaining, error] { Q_EMIT finished(remaining, error); }, Qt::QueuedConnection);
}

} // namespace retrylab
