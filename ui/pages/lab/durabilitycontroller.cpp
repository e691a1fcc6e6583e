#include "pages/lab/durabilitycontroller.h"

#include "model/history/runfacts.h"
#include "pages/lab/state/experimentmodel.h"
#include "pages/lab/state/playbackmodel.h"
#include "pages/lab/tracecolumn.h"
#include "session/labsession.h"
#include "simulation/engine/replayer.h"
#include "views/durability/cutoutcomelist.h"
#include "views/durability/layersview.h"
#include "views/durability/levelgridview.h"

#include <algorithm>
#include <utility>

namespace retrylab {

DurabilityController::DurabilityController(LabSession &session, ExperimentModel &settings, PlaybackModel &playback,
                                           TraceColumn &column)
    : m_session(session), m_settings(settings), m_playback(playback), m_column(column), m_levels(session.workerProgram())
{
    m_layersTimer.setInterval(250); // As for the timeline: labels that change more often cannot be read.
    m_layersTimer.callOnTimeout(this, [this] { showLayers(m_playback.moment()); });
    connect(&playback, &PlaybackModel::momentChanged, this, &DurabilityController::showMoment);
    connect(&column.cutOutcomes(), &CutOutcomeList::picked, this, &DurabilityController::runOutcome);

    connect(&session, &LabSession::timelineReset, this, [this] {
        if (std::exchange(m_showsLiveOnStart, false))
            m_playback.showLive();
    });

    connect(&playback, &PlaybackModel::subjectChanged, this, &DurabilityController::updateGrid);
    connect(&settings, &ExperimentModel::changed, this, &DurabilityController::updateGrid);
    connect(&m_levels, &LevelController::gridChanged, &column.grid(), &LevelGridView::setGrid);
    connect(&m_levels, &LevelController::gridChanged, this, &DurabilityController::gridChanged);
    connect(&column.grid(), &LevelGridView::picked, this, [this](Experiment experiment) {
        if (!experiment.fault.cutsPower())
            experiment.file.synchronous = m_settings.current().file.synchronous;
        m_playback.showLive();
        m_settings.borrow(experiment, [] { return tr("Compare the levels"); });
        Q_EMIT runWanted();
        m_session.onRun([](Run &run) { run.pauseAfterCrash({}); }); // The grid has already shown the answer.
    });
}

std::optional<LevelGrid> DurabilityController::shownGrid() const
{
    const LevelGrid &grid = m_levels.grid();
    const bool isShown = m_playback.subject() == PageSubject::Grid;
    return isShown && !grid.rows.isEmpty() && grid.isComplete() ? std::optional(grid) : std::nullopt;
}

void DurabilityController::showMoment(const Moment &moment)
{
    const bool isFlowing = moment.experiment().isTraffic() && m_session.state() == LabSession::State::Running;
    if (!m_playback.isLive() || !m_playback.isAtEnd() || !(isFlowing || m_playback.timeline().isBeingWritten()))
        showLayers(moment);
    else if (!m_layersTimer.isActive())
        m_layersTimer.start();
    m_column.cutOutcomes().setMoment(moment);
}

void DurabilityController::showLayers(const Moment &moment)
{
    m_layersTimer.stop();
    const FinalLayers finalLayers = m_playback.isPresenting() ? FinalLayers::AtEnd : FinalLayers::AtCrash;
    if (!m_column.layers().parentWidget()->isHidden())
        m_column.layers().setLayers(storageLayersAt(m_playback.timeline(), m_playback.position(), moment, finalLayers));
}

void DurabilityController::updateGrid()
{
    m_levels.setGridWanted(m_playback.subject() == PageSubject::Grid ? std::optional(m_settings.current()) : std::nullopt);
}

/// Repeats the shown run, including anything that the user did before the cut, and continues from another outcome.
void DurabilityController::runOutcome(int outcome)
{
    Recording run = m_playback.recording(m_session.file());
    run.experiment.cutOutcome = outcome;
    const auto restart = std::ranges::find_if(run.events, [](const Event &event) { return event.cut.has_value(); });
    const qsizetype before = restart - run.events.begin();
    m_showsLiveOnStart = !m_playback.isLive(); // Not yet, because the lab may first ask before it empties the file.
    if (Replayer::problemOf(run, before).isEmpty())
        m_session.resume(run, before, [](Run &resumed) { resumed.setPace(Run::Unlimited); });
    else
        m_session.start(experimentToRepeat(run), Run::Unlimited);
}

} // namespace retrylab
