#pragma once

#include "session/failedwork.h"
#include "session/scratchrunner.h"
#include "simulation/search/levelgrid.h"

#include <QObject>

namespace retrylab {

/// Compares the synchronous levels in the background: at every kill point for the grid, and at the kill point of a failed run
/// to find the cheapest level that prevents its failure.
class LevelController : public QObject
{
    Q_OBJECT
public:
    explicit LevelController(const QString &workerProgram);

    /// Fills the grid for this experiment, unless it already has. Nothing stops the work.
    void setGridWanted(const std::optional<Experiment> &base);
    const LevelGrid &grid() const { return m_grid; }

    /// Looks for a fix if this is the end of a run that a power cut has harmed, and otherwise forgets the last one.
    void setMoment(const Moment &moment);
    /// That run with the cheapest level that prevents its worst outcome.
    const std::optional<Experiment> &fix() const { return m_fix; }
    bool isLookingForFix() const { return m_isLookingForFix; }
    /// See FailedWork::setPageVisible().
    void setPageVisible(bool isVisible);

Q_SIGNALS:
    void gridChanged(const retrylab::LevelGrid &grid);
    void fixChanged();

private:
    void searchGrid();
    void searchFix();

    QList<Case> m_gridColumns;
    std::optional<Experiment> m_gridBase;
    LevelGrid m_grid;
    std::optional<Experiment> m_harmed;
    std::optional<Experiment> m_fix;
    bool m_isLookingForFix = false;
    FailedWork m_gridFailure{[this] { searchGrid(); }}, m_fixFailure{[this] { searchFix(); }};
    ScratchRunner m_gridRunner, m_fixRunner;
};

} // namespace retrylab
