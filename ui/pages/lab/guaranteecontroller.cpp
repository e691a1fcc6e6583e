#include "pages/lab/guaranteecontroller.h"

#include "guarantees/guaranteetext.h"
#include "pages/lab/paneltoggles.h"
#include "pages/lab/state/experimentmodel.h"
#include "pages/lab/state/killpointoutcomes.h"
#include "pages/lab/state/playbackmodel.h"
#include "pages/lab/state/predictioncontroller.h"
#include "views/guarantees/guaranteerow.h"
#include "widgets/reservedplace.h"

#include <QAction>

namespace retrylab {

GuaranteeController::GuaranteeController(const ExperimentModel &settings, const PlaybackModel &playback,
                                         const PredictionController &predictions, KillPointOutcomes &outcomes,
                                         PanelToggles &toggles, GuaranteeRow &row)
    : m_settings(settings), m_playback(playback), m_predictions(predictions), m_outcomes(outcomes), m_toggles(toggles), m_row(row)
{
    row.hide();
    connect(&playback, &PlaybackModel::momentChanged, this, &GuaranteeController::update);
    connect(&settings, &ExperimentModel::changed, this, &GuaranteeController::update);
    connect(&predictions, &PredictionController::liveQuestionChanged, this, &GuaranteeController::update);
    connect(&toggles, &PanelToggles::changed, this, &GuaranteeController::update);
    connect(&outcomes, &KillPointOutcomes::changed, this, &GuaranteeController::update);
}

/// Once another design is chosen, the list of steps shows that one, and the row would seem to describe it.
bool GuaranteeController::hasResult(const Moment &end) const
{
    const bool isOver = end.hasEnded() && !m_playback.hasUnrevealed();
    const bool isInTraffic = end.experiment().isTraffic() && end.assessment().requestCount() > 0;
    return m_playback.isOfRun() && (isOver || isInTraffic) && end.experiment().design == m_settings.current().design &&
           !problemOf(end.experiment().design) && !m_predictions.isAsking() && !m_outcomes.awaitsAnyPrediction();
}

void GuaranteeController::update()
{
    const Moment &end = m_playback.timeline().latest();
    const bool isWanted = m_toggles.isOpen(PanelToggles::Guarantees), isAvailable = hasResult(end);
    m_outcomes.setEnabled(isWanted && !m_playback.live().events().isEmpty()); // Not before the lab file is open.
    m_toggles.action(PanelToggles::Guarantees)->setEnabled(isAvailable || !m_playback.isPresenting());
    if (isWanted && isAvailable) {
        m_row.setDesign(end.experiment().design, GuaranteeSettings::of(m_settings.current())); // The row is just below them.
        m_row.setCaveat(uncoveredFaultsText(end));
    }
    reservePlace(m_row, isWanted); // So that Run does not move when it appears.
    m_row.setVisible(isWanted && isAvailable);
}

} // namespace retrylab
