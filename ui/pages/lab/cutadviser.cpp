#include "pages/lab/cutadviser.h"

#include "narration/powercuttext.h"
#include "simulation/engine/runexecutor.h"

#include <algorithm>

namespace retrylab {

namespace {

/// The experiment that repeats the run's power cut, if that cut lost rows and did harm at a level that is not durable.
std::optional<Experiment> harmedByLevel(const Moment &end)
{
    const QList<CutOutcome> outcomes = cutOutcomesOf(end);
    const auto &kill = end.kill();
    const Experiment &run = end.experiment();
    if (outcomes.isEmpty() || !kill || !kill->powerCut || run.isTraffic() || run.file.isDurable())
        return std::nullopt;
    const CutOutcome &shown = outcomes[end.cut()->shown];
    if (!losesRows(shown.effect) || !isBad(shown.result.verdict.value_or(Verdict::Nothing)))
        return std::nullopt;
    const QList<CauseCount> causes = end.assessment().causeCounts();
    if (end.cutResults().isRunExtended() && !causes.isEmpty() && std::ranges::none_of(causes, isLossInCut, &CauseCount::kind))
        return std::nullopt; // A later action has done the harm that is shown.
    Experiment experiment = killedWhere(run, kill->step, kill->op, kill->relay);
    if (kill->byHand || !run.schedule.isEmpty()) { // A schedule names the file operations of its own level.
        experiment.forgetSchedule();
        experiment.fault.target = kill->byHand ? FaultTarget() : run.fault.target;
    }
    experiment.fault.kind = Fault::Kind::PowerCut;
    experiment.cutOutcome = 0;
    experiment.madeFor.clear();
    return experiment;
}

/// The nearest comes first. At the higher level, the file operation with the same number can be the fsync of a directory, before
/// which a worker cannot stop.
QList<Experiment> cutsAtDurableLevel(Experiment cut)
{
    cut.file.synchronous = durableLevel(cut.file.journal);
    const FaultPlace::Index step = cut.fault.place.step(), op = cut.fault.place.fileOp();
    if (!step || !op)
        return {cut};
    return {cut, killedWhere(cut, *step, *op + 1, false), killedWhere(cut, *step + 1, -1, false)};
}

} // namespace

CutAdviser::CutAdviser(const QString &workerProgram)
    : m_guarantee(workerProgram), m_runner(workerProgram, [this](const Error &error) { m_failure.report(error); })
{
    m_guarantee.searchOnlyPowerCuts();
    connect(&m_guarantee, &GuaranteeSource::changed, this, &CutAdviser::changed);
}

void CutAdviser::setMoment(const Moment &moment, bool mayRevealOtherCuts)
{
    const Experiment &run = moment.experiment();
    const bool isHarmless = mayRevealOtherCuts && moment.hasEnded() && moment.cut() && tookEffectOnce(moment.verdict());
    const bool wasHarmless = std::exchange(m_isHarmless, isHarmless);
    if (isHarmless)
        m_guarantee.setTable(GuaranteeTable::of({run.design}, GuaranteeSettings::of(run)));
    m_guarantee.setActive(isHarmless);
    if (const std::optional<Experiment> harmed = harmedByLevel(moment); std::exchange(m_harmed, harmed) != harmed)
        placeCut();
    else if (wasHarmless != isHarmless)
        Q_EMIT changed();
}

std::optional<Experiment> CutAdviser::breakingCut() const
{
    if (!m_isHarmless)
        return std::nullopt;
    const auto &failure = m_guarantee.table().rows.constFirst().under(FaultClass::PowerCut).failure;
    return failure ? std::optional(failure->experiment) : std::nullopt;
}

void CutAdviser::placeCut()
{
    m_failure.clear();
    m_atDurableLevel.reset();
    m_candidates = m_harmed ? cutsAtDurableLevel(*m_harmed) : QList<Experiment>();
    tryCandidate();
}

/// A run shows whether the worker reaches the first candidate's cut. The last one needs no run.
void CutAdviser::tryCandidate()
{
    m_runner.stop();
    if (m_candidates.size() == 1)
        m_atDurableLevel = m_candidates.takeFirst();
    Q_EMIT changed();
    if (m_candidates.isEmpty())
        return;
    const auto deliver = [this](const RunResult &result) {
        if (result.isAborted()) {
            m_failure.report(result.error.value_or(Error()));
            m_candidates.clear();
        } else if (result.end.kill()) {
            m_candidates.resize(1);
        } else {
            m_candidates.removeFirst();
        }
        tryCandidate();
    };
    m_runner.start([cut = m_candidates.constFirst(), deliver](const QString &folder, WorkerPool &pool,
                                                              const BackgroundTask::Context &context) {
        auto executor = std::make_shared<RunExecutor>(folder, pool);
        executor->submit({cut, [=](const RunResult &result) { context.post([=] { deliver(result); }); }});
        return executor;
    });
}

} // namespace retrylab
