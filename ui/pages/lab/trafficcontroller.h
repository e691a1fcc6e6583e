#pragma once

#include "model/history/trafficscore.h"

#include <QObject>

namespace retrylab {

class ExperimentModel;
class LabSession;
class PlaybackModel;
class SettingsTracker;
class TraceColumn;

/// Keeps the earlier traffic runs and chooses the baseline among them, kills the workers that the user clicks, and starts a new
/// run when the settings change under running traffic.
class TrafficController : public QObject
{
    Q_OBJECT
public:
    /// All arguments must outlive it.
    TrafficController(LabSession &session, const ExperimentModel &settings, const SettingsTracker &tracker,
                      PlaybackModel &playback, TraceColumn &panel);

    /// The earlier runs and then the shown one. A recording has only its baseline.
    QList<TrafficSummary> scoreboard() const;
    /// Set if the user has decided it for the shown run.
    std::optional<bool> showsHistogram() const { return m_showsHistogram; }

Q_SIGNALS:
    /// Asks to run the current settings.
    void runWanted();

private:
    bool isLiveTraffic() const;
    void onEdited();
    void onNewRun();
    void updateView(const Moment &now);
    void fillMenu();

    LabSession &m_session;
    const ExperimentModel &m_settings;
    const SettingsTracker &m_tracker;
    PlaybackModel &m_playback;
    TraceColumn &m_panel;
    QList<Baseline> m_earlier; ///< Oldest first.
    Baseline m_replaced;       ///< The live run that is being replaced, if it was traffic.
    qsizetype m_presented = 0; ///< How many of the newest earlier runs this presentation has shown.
    bool m_isLivePresented = false;
    std::optional<bool> m_showsHistogram;
    bool m_restartsWhenIdle = false;
};

} // namespace retrylab
