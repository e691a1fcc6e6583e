#include "pages/lab/comparisoncontroller.h"

#include "model/history/timeline.h"
#include "model/history/trafficscore.h"
#include "pages/lab/lablayout.h"
#include "pages/lab/presentation/sidebyside.h"
#include "pages/lab/state/playbackmodel.h"
#include "session/labsession.h"

#include <utility>

namespace retrylab {

ComparisonController::ComparisonController(const LabSession &session, PlaybackModel &playback, LabLayout &layout)
    : m_session(session), m_playback(playback), m_layout(layout)
{
    connect(&playback, &PlaybackModel::aboutToShowLive, this, &ComparisonController::end);
    connect(&playback, &PlaybackModel::timelineReplaced, this, &ComparisonController::end);
    connect(&session, &LabSession::timelineReset, this, [this] {
        if (m_latest)
            m_previous = std::exchange(m_latest, std::nullopt);
    });
    connect(&session, &LabSession::timelineGrew, this, [this] {
        const Timeline &live = m_session.timeline();
        if (!live.latest().clients().isEmpty() && !live.experiment().isTraffic() &&
            live.events().constLast().kind == EventKind::RunEnded)
            m_latest = Recording{live.experiment(), m_session.file(), live.events()};
    });
}

SideBySide *ComparisonController::view() const
{
    return m_view && !m_view->isHidden() ? m_view : nullptr;
}

const Recording *ComparisonController::previousRun() const
{
    const std::optional<Recording> &run = m_playback.isLive() || !m_latest ? m_previous : m_latest;
    return run ? &*run : nullptr;
}

void ComparisonController::compareWithPrevious()
{
    if (const Recording *previous = previousRun())
        compare({*previous}, {m_playback.recording(m_session.file())});
}

void ComparisonController::compare(const SavedRun &first, const SavedRun &second)
{
    if (Recording pair = second.recording; pair.experiment.isTraffic()) {
        pair.baseline = asBaseline(first.recording);
        return Q_EMIT trafficPairWanted(pair);
    }
    showPair(first, second, false);
}

void ComparisonController::showStep(const SavedRun &step)
{
    if (step.comparedRun)
        showPair({*step.comparedRun}, {step.recording}, true);
}

bool ComparisonController::showsStep() const
{
    return view() && m_view->isStep();
}

void ComparisonController::showPair(const SavedRun &first, const SavedRun &second, bool isStep)
{
    m_pair = {.recording = second.recording, .comparedRun = first.recording};
    m_hasEnded = endOf(second.recording).hasEnded();
    if (!m_view) {
        m_view = new SideBySide;
        m_layout.addFullPageView(m_view);
        connect(m_view, &SideBySide::closed, this, &ComparisonController::end);
    }
    m_view->show();
    m_layout.updateVisibility();
    m_view->setPresenting(m_playback.isPresenting());
    m_view->setRuns(first, second, isStep);
    Q_EMIT visibilityChanged();
}

void ComparisonController::end()
{
    if (!view())
        return;
    m_view->hide();
    m_layout.updateVisibility();
    Q_EMIT visibilityChanged();
}

} // namespace retrylab
