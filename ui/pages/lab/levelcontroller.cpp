#include "pages/lab/levelcontroller.h"

#include "model/experiment/clientmode.h"
#include "narration/powercuttext.h"

#include <algorithm>

namespace retrylab {

namespace {

/// The experiment that repeats the run's power cut, if the outcome that it shows is bad and a kill point can describe it.
std::optional<Experiment> harmedExperiment(const Moment &end)
{
    const QList<CutOutcome> outcomes = cutOutcomesOf(end);
    const auto &kill = end.kill();
    if (outcomes.isEmpty() || !kill || !kill->powerCut || kill->tryNo != 1 || end.experiment().isTraffic() ||
        (kill->byHand && end.experiment().target() != FaultTarget()) ||
        !isBad(outcomes[end.cut()->shown].result.verdict.value_or(Verdict::Nothing)))
        return std::nullopt;
    const QList<CauseCount> causes = end.assessment().causeCounts();
    if (end.cutResults().isRunExtended() && !causes.isEmpty() && std::ranges::none_of(causes, isLossInCut, &CauseCount::kind))
        return std::nullopt; // A later action has done the harm that is shown.
    Experiment experiment = killedWhere(end.experiment(), kill->step, kill->op, kill->relay);
    experiment.cutOutcome = 0;
    experiment.madeFor.clear();
    return experiment;
}

void searchLevels(ScratchRunner &runner, FailedWork &failure, const QList<Case> &columns,
                  const std::function<void(const LevelGrid &)> &onProgress)
{
    failure.clear();
    const auto deliver = [&runner, &failure, onProgress](const Result<LevelGrid> &grid) {
        if (!grid || grid->isComplete())
            runner.stop();
        if (grid)
            onProgress(*grid);
        else
            failure.report(grid.error());
    };
    runner.start([columns, deliver](const QString &folder, WorkerPool &pool, const BackgroundTask::Context &context) {
        auto search = std::make_shared<LevelGridSearch>(folder, pool);
        search->start(columns, [context, deliver](const Result<LevelGrid> &grid) { context.post([=] { deliver(grid); }); });
        return search;
    });
}

} // namespace

LevelController::LevelController(const QString &workerProgram)
    : m_gridRunner(workerProgram, [this](const Error &error) { m_gridFailure.report(error); }),
      m_fixRunner(workerProgram, [this](const Error &error) { m_fixFailure.report(error); })
{
}

void LevelController::setGridWanted(const std::optional<Experiment> &base)
{
    if (!base || !base->problem().isEmpty()) {
        m_gridRunner.stop();
        m_gridFailure.clear();
        if (m_gridBase && (base || m_grid.rows.isEmpty() || !m_grid.isComplete())) {
            m_gridBase.reset();
            m_grid = {};
            Q_EMIT gridChanged(m_grid);
        }
        return;
    }
    Experiment common = *base;
    if (base->isTraffic()) {
        common = withoutTraffic(common);
        setClients(common, common.clients, ClientMode::DifferentRequests);
    }
    common.fault.kind = Fault::Kind::PowerCut;                           // The grid varies the kind and the level itself.
    if (base->isTraffic() || base->fault.target == defaultTarget(*base)) // Its power cuts need commits to lose.
        common.fault.target = defaultTarget(common);
    common.fault.kind = Fault::Kind::Kill;
    common.file.synchronous = FileSettings().synchronous;
    const QList<Case> columns = levelGridColumns(common);
    if (std::exchange(m_gridBase, columns.constFirst().experiment) == columns.constFirst().experiment)
        return;
    m_gridColumns = columns;
    searchGrid();
}

void LevelController::setPageVisible(bool isVisible)
{
    m_gridFailure.setPageVisible(isVisible);
    m_fixFailure.setPageVisible(isVisible);
}

void LevelController::searchGrid()
{
    m_grid = {};
    Q_EMIT gridChanged(m_grid);
    searchLevels(m_gridRunner, m_gridFailure, m_gridColumns, [this](const LevelGrid &grid) {
        m_grid = grid;
        Q_EMIT gridChanged(m_grid);
    });
}

void LevelController::setMoment(const Moment &moment)
{
    const std::optional<Experiment> harmed = harmedExperiment(moment);
    if (std::exchange(m_harmed, harmed) == harmed)
        return;
    m_fixRunner.stop();
    m_fixFailure.clear();
    m_fix.reset();
    m_isLookingForFix = harmed && harmed->file.synchronous != Synchronous::Extra;
    Q_EMIT fixChanged();
    searchFix();
}

void LevelController::searchFix()
{
    if (!m_harmed || !m_isLookingForFix)
        return;
    const Experiment fixed = *m_harmed;
    searchLevels(m_fixRunner, m_fixFailure, {{QStringLiteral("fix"), fixed}}, [this, fixed](const LevelGrid &grid) {
        if (const auto level = grid.cheapestFix(0, fixed.file.synchronous))
            m_fix.emplace(fixed).file.synchronous = *level;
        m_isLookingForFix = !m_fix && !grid.isComplete();
        Q_EMIT fixChanged();
    });
}

} // namespace retrylab
