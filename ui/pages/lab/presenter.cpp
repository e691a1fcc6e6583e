#include "pages/lab/presenter.h"

#include "model/history/timeline.h"
#include "narration/keymoments.h"
#include "pages/lab/comparisoncontroller.h"
#include "pages/lab/presentation/sidebyside.h"
#include "pages/lab/state/labdriver.h"
#include "pages/lab/state/playbackmodel.h"
#include "pages/lab/state/predictioncontroller.h"
#include "pages/lab/state/settingstracker.h"
#include "session/labsession.h"
#include "views/explanation/headlinebar.h"

#include <algorithm>

namespace retrylab {

namespace {
constexpr int kWatchedPaceMs = 160, kWatchedTrafficPaceMs = 250, kHurriedPaceMs = 1;
constexpr int kFrameMs = 80, kMaxFrames = 100;
constexpr int kMaxAwaitedRequests = 200; ///< Longer traffic is meant to be stopped.
}

Presenter::Presenter(LabSession &session, PlaybackModel &playback, PredictionController &predictions,
                     const ComparisonController &comparisons, const SettingsTracker &tracker, HeadlineBar &headline)
    : m_session(session), m_playback(playback), m_predictions(predictions), m_comparisons(comparisons), m_tracker(tracker),
      m_headline(headline)
{
    connect(&session, &LabSession::timelineReset, this, [this] { m_drivesLiveRun = false; });
    connect(&playback, &PlaybackModel::timelineReplaced, &m_frames, &QTimer::stop);
    m_frames.setInterval(kFrameMs);
    m_frames.callOnTimeout(this, [this] {
        const bool isInterrupted = !m_playback.isAtEnd() || !m_playback.hasUnrevealed() || m_headline.isAsking();
        isInterrupted ? m_frames.stop() : revealFrame();
    });
    connect(&predictions, &PredictionController::continueSaved, this, &Presenter::revealNext);
    connect(&predictions, &PredictionController::continueLive, this, [this] {
        if (m_drivesLiveRun && m_playback.isPresenting())
            playToNext();
        else
            Q_EMIT continueWanted();
    });
}

void Presenter::noteScenarioReady(bool isAsking)
{
    m_drivesLiveRun = m_playback.isPresenting();
    if (!isAsking && !m_drivesLiveRun)
        Q_EMIT continueWanted();
    else if (!isAsking && isInWhatIf() && std::exchange(m_playsWhenReady, false))
        playToNext();
}

QList<qsizetype> Presenter::driverStops() const
{
    return m_playback.driver() ? m_playback.driver()->ownStops() : QList<qsizetype>();
}

bool Presenter::liftCover() const
{
    return m_playback.driver() && m_playback.driver()->liftCover();
}

QList<qsizetype> Presenter::keyMoments() const
{
    if (QList<qsizetype> stops = driverStops(); !stops.isEmpty())
        return stops;
    const Recording run = m_playback.recording({});
    return keyMomentsOf(run.experiment, run.events);
}

bool Presenter::next()
{
    m_playback.setGridShown(false);
    if (m_comparisons.view())
        return stepForward();
    const bool isUnderWay = m_playback.isLive() && m_session.state() != LabSession::State::Idle;
    m_drivesLiveRun = m_drivesLiveRun || isUnderWay;
    if (m_playback.isPresenting() && m_tracker.hasUntriedEdit()) {
        m_playsWhenReady = true;
        Q_EMIT whatIfWanted();
    } else if (m_headline.isAsking()) {
        m_headline.submit();
    } else if (!m_playback.isAtEnd()) {
        const QList<qsizetype> moments = keyMoments();
        const auto following = std::ranges::upper_bound(moments, m_playback.position());
        m_playback.seek(following == moments.end() ? m_playback.timeline().events().size() : *following);
    } else if (m_playback.hasUnrevealed()) {
        revealNext();
    } else if (isUnderWay) {
        playToNext();
    } else {
        return false;
    }
    return true;
}

bool Presenter::previous()
{
    m_playback.setGridShown(false);
    if (m_comparisons.view())
        return stepBack();
    if (m_playback.position() <= 1)
        return false;
    const QList<qsizetype> moments = keyMoments();
    const auto current = std::ranges::lower_bound(moments, m_playback.position());
    m_playback.seek(current == moments.begin() ? 1 : *std::prev(current));
    return true;
}

bool Presenter::stepForward()
{
    m_frames.stop();
    m_playback.setGridShown(false);
    if (SideBySide *comparison = m_comparisons.view()) {
        comparison->step(1);
    } else if (!m_playback.isAtEnd()) {
        m_playback.step(1);
    } else if (m_playback.hasUnrevealed()) {
        m_playback.reveal([] { return true; });
    } else {
        return m_playback.source() == PlaybackModel::Source::Saved;
    }
    return true;
}

bool Presenter::stepBack()
{
    m_playback.setGridShown(false);
    if (SideBySide *comparison = m_comparisons.view())
        comparison->step(-1);
    else if (m_playback.position() > 0)
        m_playback.step(-1);
    else
        return false;
    return true;
}

void Presenter::revealNext()
{
    if (!m_playback.hasUnrevealed() || liftCover())
        return;
    const QList<qsizetype> moments = keyMoments();
    const qsizetype shown = m_playback.timeline().events().size();
    const auto following = std::ranges::upper_bound(moments, shown);
    m_frameTarget = following == moments.end() ? m_playback.recording({}).events.size() : *following;
    // Traffic and covered steps have few stops, so they play between them. A second press skips that.
    const bool hasFewStops = m_playback.timeline().experiment().isTraffic() || !driverStops().isEmpty();
    const bool plays = m_isAnimated && hasFewStops && !m_frames.isActive();
    m_frameEvents = plays ? 1 + (m_frameTarget - shown) / kMaxFrames : m_frameTarget - shown;
    m_frames.start();
    revealFrame();
}

void Presenter::revealFrame()
{
    const qsizetype end = std::min(m_playback.timeline().events().size() + m_frameEvents, m_frameTarget);
    if (end == m_frameTarget)
        m_frames.stop();
    m_playback.reveal([this, end] { return m_playback.position() >= end; });
}

bool Presenter::isInWhatIf() const
{
    return m_playback.isLive() && m_playback.driver() && !m_playback.driver()->plannedRun();
}

/// A run that is too large to watch step by step is always hurried.
int Presenter::paceFor(bool isWatched) const
{
    const Experiment &experiment = m_playback.live().experiment();
    if (experiment.isTraffic())
        return isWatched ? kWatchedTrafficPaceMs : int(Run::Unlimited);
    return isWatched && experiment.plannedRequests() <= 2 ? kWatchedPaceMs : kHurriedPaceMs;
}

void Presenter::finishWhatIf()
{
    if (!isInWhatIf() || m_session.isCatchingUp() || m_headline.isAsking())
        return;
    m_playback.seek(m_playback.timeline().events().size());
    if (m_session.state() == LabSession::State::Paused)
        playToNext();
    else // It would pause at the key moment to which the step was playing.
        m_session.playUntil(paceFor(m_isAnimated), {});
}

void Presenter::playToNext()
{
    if (liftCover())
        return;
    const bool isFirstPress = m_session.state() == LabSession::State::Paused; // A second press hurries the run.
    const int pace = paceFor(m_isAnimated && isFirstPress);
    const Experiment &experiment = m_playback.live().experiment();
    if (isInWhatIf() && !isFirstPress && experiment.isTraffic() && experiment.plannedRequests() > kMaxAwaitedRequests)
        return m_session.stopTraffic();
    if (isInWhatIf())
        return m_session.playUntil(pace, {});
    const qsizetype seen = m_playback.live().events().size();
    if (const QList<qsizetype> stops = driverStops(); !stops.isEmpty()) {
        return m_session.playUntil(pace, [seen, stops](const Timeline &timeline) {
            return std::ranges::any_of(stops, [&](qsizetype stop) { return seen < stop && stop <= timeline.events().size(); });
        });
    }
    m_session.playUntil(pace, [seen, finder = KeyMomentFinder()](const Timeline &timeline) mutable {
        const QList<qsizetype> &moments = finder.update(timeline.experiment(), timeline.events());
        return !moments.isEmpty() && moments.constLast() > seen;
    });
}

} // namespace retrylab
