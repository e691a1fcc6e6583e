#pragma once

#include "model/history/moment.h"

#include <QObject>

namespace retrylab {

class DurabilityController;
class ExperimentModel;
class HeadlineBar;
class PlaybackModel;
class SettingsTracker;

/// Offers one next step in the headline after each result: try the fix, raise the synchronous level, run the cut
/// that breaks a lucky run, try live traffic, start the course. Before the first run, it offers the course.
class NextStepController : public QObject
{
    Q_OBJECT
public:
    /// All arguments must outlive it.
    NextStepController(ExperimentModel &settings, PlaybackModel &playback, const SettingsTracker &tracker,
                       DurabilityController &durability, HeadlineBar &headline);

    /// Starts following the models. Call it after the other subscribers have been connected.
    void subscribe();

Q_SIGNALS:
    /// Asks to run the current settings.
    void runWanted();
    void lessonsWanted();

private:
    enum class Step {
        None,
        BackToResult,
        TryFix,
        RaiseLevel,
        RaiseTrafficLevel,
        RunBreakingCut,
        StartTraffic,
        KillAnywhere,
        AddBackoff,
        StartLessons
    };

    Step choose() const;
    Step chooseForTraffic() const;
    void update();
    void take();
    void tryFix();
    void setUpTraffic();

    ExperimentModel &m_settings;
    PlaybackModel &m_playback;
    const SettingsTracker &m_tracker;
    DurabilityController &m_durability;
    HeadlineBar &m_headline;
    bool m_hasShownTraffic = false;
};

} // namespace retrylab
