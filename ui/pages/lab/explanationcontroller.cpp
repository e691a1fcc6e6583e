#include "pages/lab/explanationcontroller.h"

#include "narration/why.h"
#include "pages/lab/paneltoggles.h"
#include "pages/lab/state/playbackmodel.h"
#include "pages/lab/state/settingstracker.h"
#include "views/timeline/requestscene.h"
#include "views/timeline/timelineview.h"

#include <QAction>

namespace retrylab {

ExplanationController::ExplanationController(PlaybackModel &playback, const SettingsTracker &tracker, const PanelToggles &toggles,
                                             TimelineView &view)
    : m_playback(playback), m_tracker(tracker), m_toggles(toggles), m_view(view)
{
    connect(&playback, &PlaybackModel::requestSelected, this, &ExplanationController::update);
    connect(toggles.action(PanelToggles::Explanation), &QAction::toggled, this, &ExplanationController::openTraceOnRequest);
}

void ExplanationController::openTraceOnRequest(bool isWanted)
{
    const Moment &end = m_playback.timeline().latest();
    if (std::exchange(m_hasOpenedTrace, isWanted && m_playback.selectedRequest() < 0 && !hasFewRequests(end.experiment())))
        m_playback.selectRequest(-1);
    if (m_hasOpenedTrace)
        m_playback.selectRequest(keyRequest(end));
    update();
}

void ExplanationController::update()
{
    const Moment &latest = m_playback.timeline().latest();
    const int selected = m_playback.selectedRequest();
    const QAction &toggle = *m_toggles.action(PanelToggles::Explanation);
    const bool isWanted = toggle.isEnabled() && (!m_playback.isPresenting() || toggle.isChecked());
    const bool hasResult = m_playback.hasRun() && !m_playback.hasUnrevealed() && !m_tracker.differFromShownRun() &&
                           (selected >= 0 || (latest.hasEnded() && hasFewRequests(latest.experiment())));
    Why why = isWanted && hasResult ? explain(latest, selected) : Why();
    if (!std::exchange(why.verdict, {})) // The headline and the title of the trace have it.
        return m_view.setExplanation({});
    if (m_playback.isPresenting())
        why.lesson.clear();
    m_view.setExplanation(why);
}

} // namespace retrylab
