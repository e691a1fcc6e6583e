#include "pages/lab/presentation/comparisoncontroller.h"

#include "model/history/timeline.h"
#include "model/history/trafficscore.h"
#include "pages/lab/presentation/lecturestage.h"
#include "pages/lab/presentation/sidebyside.h"
#include "pages/lab/state/playbackmodel.h"
#include "session/labsession.h"

#include <utility>

namespace retrylab {

ComparisonController::ComparisonController(const LabSession &session, PlaybackModel &playback, LectureStage &stage)
    : m_session(session), m_playback(playback), m_stage(stage)
{
    connect(&playback, &PlaybackModel::aboutToShowLive, this, &ComparisonController::end);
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
        compare({{*previous}, {m_playback.recording(m_session.file())}});
}

void ComparisonController::compare(QList<SavedRun> runs)
{
    if (runs.size() == 1 && m_previous && isLiveRun(runs[0].recording) && !runs[0].recording.experiment.isTraffic())
        runs.prepend({*m_previous});
    if (runs.size() == 1) {
        const Timeline &live = m_playback.live();
        if (live.latest().clients().isEmpty() || isLiveRun(runs[0].recording))
            return Q_EMIT failed(
                {ErrorCode::BadArgument, tr("There is no other recent run to compare with. Select two runs in the list."), {}});
        runs.append(SavedRun{{live.experiment(), m_session.file(), live.events()}});
    }
    if (runs[0].recording.experiment.isTraffic() != runs[1].recording.experiment.isTraffic())
        return Q_EMIT failed({ErrorCode::BadArgument, tr("Traffic can only be compared with other traffic."), {}});
    if (Recording pair = runs[1].recording; pair.experiment.isTraffic()) {
        pair.baseline = asBaseline(runs[0].recording);
        end();
        return Q_EMIT trafficPairWanted(pair);
    }
    showPair(runs[0], runs[1], false);
}

bool ComparisonController::isLiveRun(const Recording &run) const
{
    // Two executions never have the same measured times.
    return std::ranges::equal(run.events, m_playback.live().events(), {}, &Event::ns, &Event::ns);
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
    if (!m_view) {
        m_view = new SideBySide;
        m_stage.addFullPageView(m_view);
        connect(m_view, &SideBySide::addWanted, this, &ComparisonController::addWanted);
        connect(m_view, &SideBySide::moveWanted, this, &ComparisonController::moveWanted);
        connect(m_view, &SideBySide::closed, this, [this] {
            end();
            Q_EMIT closed();
        });
    }
    m_view->show();
    if (!isStep) // Otherwise the list of steps would lose the focus.
        m_stage.updateVisibility();
    m_view->setPresenting(m_playback.isPresenting());
    m_view->setRuns(first, second, isStep);
    Q_EMIT visibilityChanged();
}

void ComparisonController::end()
{
    if (!view())
        return;
    m_view->hide();
    m_stage.updateVisibility();
    Q_EMIT visibilityChanged();
}

} // namespace retrylab
