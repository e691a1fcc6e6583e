#pragma once

#include <QObject>

namespace retrylab {

class ExperimentModel;
class GuaranteeRow;
class Moment;
class KillPointOutcomes;
class PanelToggles;
class PlaybackModel;
class PredictionController;

/// Shows the guarantees of the run's design after the run and during traffic, unless they could give away a prediction.
class GuaranteeController : public QObject
{
    Q_OBJECT
public:
    /// All arguments must outlive it.
    GuaranteeController(const ExperimentModel &settings, const PlaybackModel &playback, const PredictionController &predictions,
                        KillPointOutcomes &outcomes, PanelToggles &toggles, GuaranteeRow &row);

private:
    bool hasResult(const Moment &end) const;
    void update();

    const ExperimentModel &m_settings;
    const PlaybackModel &m_playback;
    const PredictionController &m_predictions;
    KillPointOutcomes &m_outcomes;
    PanelToggles &m_toggles;
    GuaranteeRow &m_row;
};

} // namespace retrylab
