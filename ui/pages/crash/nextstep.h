#pragma once

#include "model/history/moment.h"

#include <QObject>

namespace retrylab {

class CaseRunner;
class DurabilityController;
class ExperimentModel;
class HeadlineBar;
class PlaybackModel;
class PredictionController;
class SettingsTracker;

/// Offers one next step in the headline after each result: try the fix, try every kill point, cut the power, raise the
/// synchronous level, start the lessons.
class NextStepController : public QObject
{
    Q_OBJECT
public:
    /// All arguments must outlive it.
    NextStepController(ExperimentModel &settings, PlaybackModel &playback, const SettingsTracker &tracker,
                       const PredictionController &predictions, CaseRunner &cases, DurabilityController &durability,
                       HeadlineBar &headline);

    /// Starts following the models. Call it after the other subscribers have been connected.
    void subscribe();
    /// Nothing is offered while a search runs.
    void setSuspended(bool suspended);

Q_SIGNALS:
    /// Asks to run the current settings.
    void runWanted();
    void raceWanted(const retrylab::Experiment &settings);
    void lessonsWanted();

private:
    enum class Step {
        None,
        BackToResult,
        TryFix,
        TryEveryKillPoint,
        TryRace,
        CutPower,
        RaiseLevel,
        RaiseTrafficLevel,
        StartTraffic,
        KillAnywhere,
        StartLessons
    };

    Step choose() const;
    Step chooseForTraffic() const;
    void update();
    void take();
    void tryFix();

    ExperimentModel &m_settings;
    PlaybackModel &m_playback;
    const SettingsTracker &m_tracker;
    const PredictionController &m_predictions;
    CaseRunner &m_cases;
    DurabilityController &m_durability;
    HeadlineBar &m_headline;
    bool m_hasShownTraffic = false;
    bool m_isSuspended = false;
};

} // namespace retrylab
