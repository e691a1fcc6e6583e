#pragma once

#include "export/runfile/slideoptions.h"
#include "pages/lab/state/experimentmodel.h"

namespace retrylab {

class LabSession;
class PlaybackModel;
class PredictionController;
class Scenario;

/// Lends the experiment of a scenario or a lecture to the page, starts it as the live run, and asks for a prediction before its
/// first step.
class ScenarioController : public QObject
{
    Q_OBJECT
public:
    ScenarioController(LabSession &session, ExperimentModel &settings, PlaybackModel &playback,
                       PredictionController &predictions);

    /// The scenario on which the current settings are based, or null.
    const Scenario *current() const { return m_current; }
    /// Only sets up the experiment. `scenario` may be null. `question` is for runs of it, also after edits.
    void select(const Experiment &experiment, const Scenario *scenario, SlideOptions::Question question);
    void start(const Scenario &scenario);
    /// Starts the current settings, including any edits, as the live run. With `asks` false, the caller asks the question.
    void restart(bool asks = true);
    /// Whether the lab thread is still preparing the run of restart().
    bool isStarting() const;
    /// Returns to the user's own settings. A run with the borrowed ones ends if it is under way, or Run would resume it.
    void abandon();
    /// During LabSession::timelineReset(): whether the new run has the current settings, and no later start will replace it.
    bool isRequestedRun() const;

Q_SIGNALS:
    /// `isModified` is true if the settings differ from those of the scenario.
    void currentChanged(const retrylab::Scenario *scenario, bool isModified);
    /// The run is paused at its start. `isAsking` is false if no prediction is wanted.
    void ready(bool isAsking);

private:
    void askIfStarted();
    void showCurrent();

    LabSession &m_session;
    ExperimentModel &m_settings;
    PlaybackModel &m_playback;
    PredictionController &m_predictions;
    const Scenario *m_current = nullptr;
    std::optional<SlideOptions::Question> m_question; ///< Set while the settings are on loan from here.
    bool m_asksAtStart = true;
    enum class Phase { None, Requested, Reset } m_start = Phase::None; ///< How far the start of the run has come.
};

} // namespace retrylab
