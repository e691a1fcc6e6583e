#pragma once

#include "pages/lab/levelcontroller.h"

#include <QTimer>

namespace retrylab {

class ExperimentModel;
class LabSession;
class PlaybackModel;
class TraceColumn;

/// Connects the lab page's panels about durability: the storage layers, the outcomes of a power cut and the level
/// grid.
class DurabilityController : public QObject
{
    Q_OBJECT
public:
    /// All arguments must outlive it.
    DurabilityController(LabSession &session, ExperimentModel &settings, PlaybackModel &playback, TraceColumn &column);

    /// Empty or incomplete while its runs are in progress.
    const LevelGrid &grid() const { return m_levels.grid(); }
    /// The grid, if it is shown and complete.
    std::optional<LevelGrid> shownGrid() const;
    /// See FailedWork::setPageVisible().
    void setPageVisible(bool isVisible) { m_levels.setPageVisible(isVisible); }

Q_SIGNALS:
    void gridChanged();
    /// Asks to run the current settings.
    void runWanted();

private:
    void showMoment(const Moment &moment);
    void showLayers(const Moment &moment);
    void updateGrid();
    void runOutcome(int outcome);

    LabSession &m_session;
    ExperimentModel &m_settings;
    PlaybackModel &m_playback;
    TraceColumn &m_column;
    LevelController m_levels;
    bool m_showsLiveOnStart = false; ///< Another outcome of a saved run was asked for.
    QTimer m_layersTimer;            ///< Limits updates during traffic, and while another program keeps writing.
};

} // namespace retrylab
