#pragma once

#include "session/failedwork.h"
#include "session/scratchrunner.h"
#include "simulation/search/levelgrid.h"

#include <QObject>

namespace retrylab {

/// Fills the grid of levels in the background.
class LevelController : public QObject
{
    Q_OBJECT
public:
    explicit LevelController(const QString &workerProgram);

    /// Fills the grid for this experiment, unless it already has. Nothing stops the work.
    void setGridWanted(const std::optional<Experiment> &base);
    const LevelGrid &grid() const { return m_grid; }
    /// See FailedWork::setPageVisible().
    void setPageVisible(bool isVisible) { m_gridFailure.setPageVisible(isVisible); }

Q_SIGNALS:
    void gridChanged(const retrylab::LevelGrid &grid);

private:
    void searchGrid();

    QList<Case> m_gridColumns;
    std::optional<Experiment> m_gridBase;
    LevelGrid m_grid;
    FailedWork m_gridFailure{[this] { searchGrid(); }};
    ScratchRunner m_gridRunner;
};

} // namespace retrylab
