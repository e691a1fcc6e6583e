#include "pages/lab/levelcontroller.h"

#include "model/experiment/clientmode.h"

namespace retrylab {

LevelController::LevelController(const QString &workerProgram)
    : m_gridRunner(workerProgram, [this](const Error &error) { m_gridFailure.report(error); })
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

void LevelController::searchGrid()
{
    m_grid = {};
    Q_EMIT gridChanged(m_grid);
    m_gridFailure.clear();
    const auto deliver = [this](const Result<LevelGrid> &grid) {
        if (!grid || grid->isComplete())
            m_gridRunner.stop();
        if (!grid)
            return m_gridFailure.report(grid.error());
        m_grid = *grid;
        Q_EMIT gridChanged(m_grid);
    };
    m_gridRunner.start(
        [columns = m_gridColumns, deliver](const QString &folder, WorkerPool &pool, const BackgroundTask::Context &context) {
            auto search = std::make_shared<LevelGridSearch>(folder, pool);
            search->start(columns, [context, deliver](const Result<LevelGrid> &grid) { context.post([=] { deliver(grid); }); });
            return search;
        });
}

} // namespace retrylab
