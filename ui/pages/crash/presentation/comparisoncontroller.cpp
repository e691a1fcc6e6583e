#include "pages/crash/presentation/comparisoncontroller.h"

#include "model/history/timeline.h"
#include "model/history/trafficscore.h"
#include "pages/crash/presentation/lecturestage.h"
#include "pages/crash/presentation/sidebyside.h"
#include "pages/crash/state/playbackmodel.h"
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
    if (runs.size() == 1) {
        const Timeline &live = m_playback.live();
        if (live.latest().clients().isEmpty())
            return Q_EMIT failed(
                {ErrorCode::BadArgument, tr("There is no recent run to compare with. Select two runs in the list."), {}});
        runs.append(SavedRun{{live.experiment(), m_session.file(), live.events()}});
    }
    if (runs[0].recording.experiment.isTraffic() != runs[1].recording.experiment.isTraffic())
        return Q_EMIT failed({ErrorCode::BadArgument, tr("Traffic can only be compared with other traffic."), {}});
    if (Recording pair = runs[1].recording; pair.experiment.isTraffic()) {
        pair.baseline = asBaseline(runs[0].recording);
        end();
        return Q_EMIT trafficPairWanted(pair);
    }
    if (!m_view) {
        m_view = new SideBySide;
        m_stage.addFullPageView(m_view);
        connect(m_view, &SideBySide::closed, this, [this] {
            end();
            Q_EMIT closed();
        });
    }
    m_view->show();
    Q_EMIT visibilityChanged();
    m_stage.updateVisibility();
    m_view->setPresenting(m_playback.isPresenting());
    m_view->setRuns(runs[0], runs[1]);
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
