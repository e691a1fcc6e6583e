#pragma once

#include "model/history/trafficscore.h"

#include <QObject>

namespace retrylab {

class ExperimentModel;
class LabSession;
class PlaybackModel;
class SettingsTracker;
class TimelineView;

/// Keeps the scoreboard of the live traffic runs, kills the workers that the user clicks, and starts a new run when the settings
/// change under running traffic.
class TrafficController : public QObject
{
    Q_OBJECT
public:
    /// All arguments must outlive it.
    TrafficController(LabSession &session, const ExperimentModel &settings, const SettingsTracker &tracker,
                      PlaybackModel &playback, TimelineView &view);

    /// The rows above that of the shown run. A recording has none.
    QList<ScoreRow> earlierRuns() const;

Q_SIGNALS:
    /// Asks to run the current settings.
    void runWanted();

private:
    bool isLiveTraffic() const;
    void onEdited();
    void onNewRun();
    void updateView();

    LabSession &m_session;
    const ExperimentModel &m_settings;
    const SettingsTracker &m_tracker;
    PlaybackModel &m_playback;
    TimelineView &m_view;
    QList<ScoreRow> m_earlier;
    std::optional<ScoreRow> m_live;
    bool m_restartsWhenIdle = false;
};

} // namespace retrylab
