#include "pages/crash/trafficcontroller.h"

#include "pages/crash/state/experimentmodel.h"
#include "pages/crash/state/playbackmodel.h"
#include "pages/crash/state/settingstracker.h"
#include "session/labsession.h"
#include "views/timeline/timelineview.h"

#include <utility>

namespace retrylab {

namespace {
constexpr qsizetype kMaxEarlierRuns = 5;
}

TrafficController::TrafficController(LabSession &session, const ExperimentModel &settings, const SettingsTracker &tracker,
                                     PlaybackModel &playback, TimelineView &view)
    : m_session(session), m_settings(settings), m_tracker(tracker), m_playback(playback), m_view(view)
{
    connect(&settings, &ExperimentModel::edited, this, &TrafficController::onEdited);
    connect(&session, &LabSession::timelineReset, this, &TrafficController::onNewRun);
    connect(&session, &LabSession::timelineGrew, this, [this] {
        if (const Moment &now = m_session.timeline().latest(); now.experiment().isTraffic())
            m_live = ScoreRow{now.experiment(), scoreOf(now)};
    });
    connect(&session, &LabSession::stateChanged, this, [this](LabSession::State state) {
        if (state == LabSession::State::Idle && std::exchange(m_restartsWhenIdle, false) && m_settings.current().isTraffic())
            QMetaObject::invokeMethod(this, &TrafficController::runWanted, Qt::QueuedConnection);
    });
    connect(&playback, &PlaybackModel::momentChanged, this, &TrafficController::updateView);
    connect(&view, &TimelineView::killRequested, this,
            [this](int worker) { m_session.onRun([worker](Run &run) { run.killWorker(worker); }); });
}

QList<ScoreRow> TrafficController::earlierRuns() const
{
    return m_playback.isLive() ? m_earlier : QList<ScoreRow>();
}

bool TrafficController::isLiveTraffic() const
{
    return m_playback.subject() == PageSubject::LiveRun && m_session.timeline().experiment().isTraffic() &&
           m_session.state() != LabSession::State::Idle;
}

void TrafficController::onEdited()
{
    const bool hasStarted = m_session.timeline().latest().assessment().requestCount() > 0;
    if (!isLiveTraffic() || !hasStarted || !m_tracker.differFromShownRun())
        return;
    m_restartsWhenIdle = true;
    m_session.stopTraffic();
}

void TrafficController::onNewRun()
{
    m_restartsWhenIdle = false;
    const std::optional<ScoreRow> last = std::exchange(m_live, std::nullopt);
    Experiment next = m_session.timeline().experiment();
    if (next.clients == 0) // The tables were reset, or another file was opened.
        return m_earlier.clear();
    if (!last || last->score.requests == 0)
        return;
    const bool isOtherOutcome = std::exchange(next.cutOutcome, last->experiment.cutOutcome) != last->experiment.cutOutcome;
    if (isOtherOutcome && next == last->experiment)
        return;
    m_earlier << *last;
    if (m_earlier.size() > kMaxEarlierRuns)
        m_earlier.removeFirst();
}

void TrafficController::updateView()
{
    m_view.setEarlierRuns(earlierRuns());
    m_view.setCanKill(isLiveTraffic() && m_playback.isAtEnd());
}

} // namespace retrylab
