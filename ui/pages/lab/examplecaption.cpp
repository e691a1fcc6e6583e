#include "pages/lab/examplecaption.h"

#include "export/lecture/scenario.h"
#include "pages/lab/lablayout.h"
#include "pages/lab/presentation/captionbar.h"
#include "pages/lab/comparisoncontroller.h"
#include "pages/lab/presentation/scenariocontroller.h"
#include "pages/lab/state/playbackmodel.h"

namespace retrylab {

ExampleCaption::ExampleCaption(const ExperimentModel &settings, const PlaybackModel &playback,
                               const ScenarioController &scenarios, const ComparisonController &comparisons, LabLayout &layout)
    : m_settings(settings), m_playback(playback), m_scenarios(scenarios), m_comparisons(comparisons), m_layout(layout)
{
    connect(&playback, &PlaybackModel::momentChanged, this, &ExampleCaption::update);
    connect(&settings, &ExperimentModel::edited, this, &ExampleCaption::update);
    connect(&comparisons, &ComparisonController::visibilityChanged, this, &ExampleCaption::update);
}

void ExampleCaption::update()
{
    if (m_playback.driver())
        return;
    const bool showsSteps = m_playback.isPresenting() && (m_playback.position() <= 1 || !m_playback.isOfRun());
    m_layout.setView(showsSteps ? LabLayout::View::Question : LabLayout::View::None, {});
    m_layout.setHeader(LabLayout::Header::Full);

    const Scenario *scenario = m_scenarios.current();
    const Moment &end = m_playback.timeline().latest();
    const bool applies = scenario && scenario->isSetUpIn(m_settings.current()) && scenario->isSetUpIn(end.experiment());
    if (!applies && !m_layout.hasCaption())
        return;
    const bool isConcluded = applies && m_playback.showsEnd() && scenario->holdsFor(end);
    QString text;
    if (applies)
        text = isConcluded ? scenario->conclusion() : scenario->caption();
    CaptionBar &caption = m_layout.caption();
    caption.setText(text, isConcluded);
    caption.setAnswer({});
    caption.setSettings(std::nullopt, {});
    caption.setPlace(-1, 0);
    caption.setVisible(applies && !m_comparisons.view());
}

} // namespace retrylab
