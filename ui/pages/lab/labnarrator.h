#pragma once

#include "narration/headline.h"

#include <QObject>

namespace retrylab {

class DurabilityController;
class ExperimentModel;
class HeadlineBar;
class KillPointOutcomes;
class LabSession;
class PlaybackModel;
class PredictionController;
class SettingsTracker;

/// Chooses the headline of the lab page. The sentences about a run come from app/narration; this class
/// adapts them to the state of the page, such as an open question or changed settings.
class LabNarrator : public QObject
{
    Q_OBJECT
public:
    LabNarrator(const LabSession &session, const ExperimentModel &experiment, const SettingsTracker &tracker,
                PlaybackModel &playback, const PredictionController &predictions, const DurabilityController &durability,
                const KillPointOutcomes &outcomes, HeadlineBar &headline);

    /// Starts following the models. Call it last: the texts depend on the other subscribers being up to date.
    void subscribe();
    /// `moment` is the state at the playback position. The headline is about the run's latest state, even while rewinding.
    Headline headlineFor(const Moment &moment) const;

private:
    Headline runHeadline(const Moment &moment) const;
    void showHeadline(const Moment &moment);

    const LabSession &m_session;
    const ExperimentModel &m_experiment;
    const SettingsTracker &m_tracker;
    PlaybackModel &m_playback;
    const PredictionController &m_predictions;
    const DurabilityController &m_durability;
    const KillPointOutcomes &m_outcomes;
    HeadlineBar &m_headline;
    bool m_hasOnlyStepped = false; ///< The live run began paused, as a resumed one does, and has not run by itself since.
};

} // namespace retrylab
