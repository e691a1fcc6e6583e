#include "presentation/lecturecontroller.h"

#include "history/runfacts.h"
#include "i18n/language.h"
#include "presentation/captionbar.h"
#include "labstate/experimentmodel.h"
#include "presentation/lecturestage.h"
#include "labstate/playbackmodel.h"
#include "presentation/runlist.h"
#include "presentation/scenariocontroller.h"
#include "presentation/sidebyside.h"
#include "lecture/scenario.h"
#include "run/labsession.h"

#include <utility>

namespace retrylab {

LectureController::LectureController(const LabSession &session, ExperimentModel &experiment, PlaybackModel &playback,
                                     ScenarioController &scenarios, LectureStage &stage)
    : m_session(session), m_experiment(experiment), m_playback(playback), m_scenarios(scenarios), m_stage(stage),
      m_comparisons(session, playback, stage)
{
    connect(&m_comparisons, &ComparisonController::failed, this, &LectureController::failed);
    connect(&m_comparisons, &ComparisonController::visibilityChanged, this, &LectureController::showMoment);
    connect(&m_comparisons, &ComparisonController::visibilityChanged, this, &LectureController::comparisonToggled);
    connect(&m_comparisons, &ComparisonController::closed, this, [this] {
        if (m_isOpen)
            m_list->focusList();
    });
    connect(&playback, &PlaybackModel::momentChanged, this, &LectureController::showMoment);
    connect(&experiment, &ExperimentModel::edited, this, &LectureController::showMoment);
    connect(&playback, &PlaybackModel::aboutToShowLive, this, [this] {
        if (m_liveRow == LiveRow::No)
            leaveLecture();
    });
    connect(&playback, &PlaybackModel::timelineReplaced, this, [this] {
        if (m_playback.source() == PlaybackModel::Source::Case)
            leaveLecture();
    });
    connect(&session, &LabSession::timelineReset, this, [this] {
        const SavedRun *row = m_list ? m_list->current() : nullptr;
        const Scenario *scenario = row ? findScenario(row->scenario) : nullptr;
        if (m_liveRow == LiveRow::Starting && scenario && scenario->isSetUpIn(m_session.timeline().experiment()))
            m_liveRow = LiveRow::Yes;
        else if (m_liveRow == LiveRow::Yes)
            leaveLecture();
    });
}

void LectureController::openList()
{
    if (!m_list) {
        m_list = new RunList;
        m_stage.addRunList(m_list);
        connect(m_list, &RunList::picked, this, &LectureController::showRun);
        connect(m_list, &RunList::textsChanged, this, &LectureController::readSlide);
        connect(m_list, &RunList::cleared, this, &LectureController::close);
        connect(m_list, &RunList::comparisonWanted, &m_comparisons, &ComparisonController::compare);
    }
    m_comparisons.end();
    m_isOpen = true;
    m_stage.setRunListOpen(true);
}

RunList &LectureController::open(const QList<SavedRun> &runs)
{
    const bool isFirstFile = !m_isOpen;
    openList();
    m_list->add(runs, isFirstFile);
    updatePresenting();
    return *m_list;
}

SavedRun LectureController::shownRun() const
{
    SavedRun run{m_playback.recording(m_session.file())};
    if (const Scenario *scenario = m_scenarios.current(); scenario && scenario->isSetUpIn(run.recording.experiment)) {
        if (scenario->holdsFor(endOf(run.recording)))
            run.scenario = scenario->id();
    }
    return run;
}

bool LectureController::addShownRun()
{
    if (!m_playback.hasRun() || !m_playback.timeline().latest().hasEnded())
        return false;
    const bool isNew = !m_isOpen;
    openList();
    if (m_playback.isLive()) { // The page keeps the run and the user's settings.
        const QSignalBlocker blocker(m_list);
        m_list->add({shownRun()}, false);
        m_liveRow = LiveRow::Yes;
    } else {
        m_list->add({shownRun()}, false);
    }
    readSlide();
    if (isNew)
        Q_EMIT created(*m_list);
    return true;
}

void LectureController::close()
{
    m_isOpen = false;
    m_liveRow = LiveRow::No;
    m_stage.setRunListOpen(false);
    m_experiment.giveBack();
    m_playback.showLive();
}

void LectureController::updatePresenting()
{
    if (SideBySide *view = comparison())
        view->setPresenting(m_playback.isPresenting());
    if (m_caption)
        m_caption->setPresenting(m_playback.isPresenting());
    if (const SavedRun *run = m_list ? m_list->current() : nullptr; run && m_playback.isPresenting() && !comparison())
        showRun(*run, true);
}

void LectureController::showRun(const SavedRun &run, bool fromStart)
{
    m_slide.reset();
    const Scenario *scenario = findScenario(run.scenario);
    if (scenario && !scenario->isSetUpIn(run.recording.experiment))
        scenario = nullptr;
    if (scenario && fromStart && !m_session.file().isEmpty()) {
        m_liveRow = LiveRow::Starting;
        return m_scenarios.start(*scenario);
    }
    m_liveRow = LiveRow::No;
    if (scenario)
        m_scenarios.select(*scenario);
    else
        m_experiment.borrow(experimentToRepeat(run.recording), [] { return RunList::tr("Lecture"); });
    m_playback.showSaved(run.recording, fromStart);
}

void LectureController::leaveLecture()
{
    m_liveRow = LiveRow::No;
    if (m_list)
        m_list->deselect();
}

void LectureController::readSlide()
{
    m_slide.reset();
    showMoment();
}

void LectureController::showMoment()
{
    const Moment &end = m_playback.timeline().latest();
    const bool hasEnded = m_playback.hasRun() && end.hasEnded(), isPresenting = m_playback.isPresenting();
    const bool showsEnd = hasEnded && m_playback.isAtEnd() && m_liveRow != LiveRow::Starting;
    const SavedRun *row = m_list ? m_list->current() : nullptr;
    const bool hasActions = hasEnded && !isPresenting;
    Q_EMIT runActionsChanged(hasActions && !row, hasActions && m_comparisons.previousRun());

    Slide slide;
    const Scenario *scenario = m_scenarios.current();
    if (row) {
        if (!m_slide || m_slide->first != Language::current())
            m_slide = {Language::current(), slideOf(*row)};
        slide = m_slide->second;
    } else if (scenario && scenario->isSetUpIn(m_experiment.current()) && scenario->isSetUpIn(end.experiment())) {
        slide = {{}, scenario->caption(), scenario->conclusion()};
    }
    if (!row && slide.caption.isEmpty() && isPresenting && canReturn())
        slide.caption = CaptionBar::tr("What if? After this run, Next returns to the lecture.");
    // The user may have intervened in a live run, or chosen another outcome of its power cut.
    const bool isConcluded = showsEnd && !slide.conclusion.isEmpty() &&
                             (!m_playback.isLive() || !scenario || (row && row->scenario.isEmpty()) || scenario->holdsFor(end));
    const QString &text = isConcluded ? slide.conclusion : slide.caption;
    const int count = isPresenting && m_isOpen ? m_list->count() : 0;
    using View = LectureStage::View;
    // On a projector, the rows of many requests and their tables need the room of the step diagram.
    const int requests = end.experiment().plannedRequests();
    const bool isCrowded = isPresenting && m_playback.position() > 1 && requests > 3;
    m_stage.setLectureView(count == 0 && !isCrowded ? View::None : m_playback.position() <= 1 ? View::Question : View::Run);
    if (!m_caption && text.isEmpty() && count == 0)
        return;
    if (!m_caption) {
        m_caption = new CaptionBar([this] { return m_list->titles(); });
        m_stage.addCaption(m_caption);
        m_caption->setPresenting(isPresenting);
        connect(m_caption, &CaptionBar::moveWanted, this, &LectureController::moveWanted);
        connect(m_caption, &CaptionBar::jumpWanted, this, [this](int index) { m_list->start(index); });
    }
    m_caption->setText(text, isConcluded);
    m_caption->setPlace(row ? m_list->currentRow() : -1, count);
    m_caption->setVisible(!m_caption->isEmpty() && !comparison());
}

bool LectureController::isInLecture() const
{
    return m_list && m_list->current();
}

bool LectureController::go(int by)
{
    return isInLecture() && m_list->go(by);
}

bool LectureController::canReturn() const
{
    return m_list && m_list->canReturn();
}

void LectureController::returnToLecture()
{
    if (m_list)
        m_list->returnToLastRun();
}

} // namespace retrylab
