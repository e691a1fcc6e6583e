#include "pages/lab/presentation/lecturecontroller.h"

#include "export/lecture/scenario.h"
#include "export/lecture/settingstext.h"
#include "export/lecture/slideanswer.h"
#include "model/history/runfacts.h"
#include "pages/lab/presentation/captionbar.h"
#include "pages/lab/presentation/commitslide.h"
#include "pages/lab/presentation/lecturestage.h"
#include "pages/lab/presentation/runlist.h"
#include "pages/lab/presentation/scenariocontroller.h"
#include "pages/lab/presentation/sidebyside.h"
#include "pages/lab/presentation/textslideview.h"
#include "pages/lab/state/experimentmodel.h"
#include "pages/lab/state/playbackmodel.h"
#include "pages/lab/state/predictioncontroller.h"
#include "session/labsession.h"
#include "support/i18n/language.h"
#include "views/guarantees/guaranteepanel.h"
#include "views/guarantees/guaranteeview.h"
#include "views/timeline/timelineview.h"

#include <algorithm>
#include <utility>

namespace retrylab {

LectureController::LectureController(const LabSession &session, ExperimentModel &experiment, PlaybackModel &playback,
                                     PredictionController &predictions, ScenarioController &scenarios, LectureStage &stage,
                                     TimelineView &timelineView)
    : m_session(session), m_experiment(experiment), m_playback(playback), m_predictions(predictions), m_scenarios(scenarios),
      m_stage(stage), m_timelineView(timelineView), m_comparisons(session, playback, stage), m_prefetcher(session.workerProgram())
{
    connect(&m_comparisons, &ComparisonController::failed, this, &LectureController::failed);
    connect(&m_comparisons, &ComparisonController::addWanted, this, &LectureController::addShownRun);
    connect(&m_comparisons, &ComparisonController::moveWanted, this, [this](int by) {
        if (by > 0)
            go(by);
        else
            m_comparisons.end();
    });
    connect(&m_comparisons, &ComparisonController::visibilityChanged, this, &LectureController::showMoment);
    connect(&m_comparisons, &ComparisonController::visibilityChanged, this, &LectureController::comparisonToggled);
    connect(&m_comparisons, &ComparisonController::closed, this, [this] {
        if (m_isOpen)
            m_list->focusList();
    });
    connect(&m_comparisons, &ComparisonController::trafficPairWanted, this, [this](const Recording &pair) {
        leaveLecture();
        m_scenarios.select(experimentToRepeat(pair), nullptr, SlideOptions::Question::None);
        m_playback.showSaved(pair, false);
    });
    connect(&playback, &PlaybackModel::momentChanged, this, &LectureController::showMoment);
    connect(&experiment, &ExperimentModel::edited, this, [this] {
        m_isEdited = true;
        showMoment();
    });
    connect(&playback, &PlaybackModel::aboutToShowLive, this, [this] {
        if (m_liveRow == LiveRow::No)
            leaveLecture();
    });
    connect(&session, &LabSession::timelineReset, this, [this] {
        m_break = Break::None;
        const bool hasStarted = m_liveRow == LiveRow::Starting && m_scenarios.isRequestedRun();
        if (hasStarted && !m_isEdited)
            m_liveRow = LiveRow::Yes;
        else if (hasStarted || m_liveRow == LiveRow::Yes)
            leaveLecture();
    });
    connect(&session, &LabSession::aboutToResetTimeline, this, [this] {
        m_manualLog = {};
        m_hasLostPower = false;
        m_manualActions.clear();
    });
    connect(&predictions, &PredictionController::answered, this, [this](const Prediction &prediction) {
        if (isPresentingStep())
            m_answer.record(prediction);
    });
    // Queued, so that the page has the new events and the new state.
    connect(&session, &LabSession::stateChanged, this, &LectureController::askIfDue, Qt::QueuedConnection);
    connect(&scenarios, &ScenarioController::ready, this, &LectureController::askIfDue);
    connect(&playback, &PlaybackModel::eventsAdded, this, [this] { m_playback.isLive() ? followManualActions() : askIfDue(); });
}

void LectureController::openList()
{
    if (!m_list) {
        m_list = new RunList;
        m_stage.addRunList(m_list);
        connect(m_list, &RunList::picked, this, &LectureController::showRun);
        connect(m_list, &RunList::textsChanged, this, &LectureController::readSlide);
        connect(m_list, &RunList::collapsedChanged, this, [this](bool collapsed) { m_stage.setRunListCollapsed(collapsed); });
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
    if (isFirstFile)
        hideAnswer();
    m_prefetcher.setSteps(m_list->runs());
    updatePresenting();
    return *m_list;
}

SavedRun LectureController::shownRun() const
{
    if (comparison())
        return m_comparisons.shownPair();
    SavedRun run{m_playback.recording(m_session.file())};
    if (const Scenario *scenario = m_scenarios.current(); scenario && scenario->isSetUpIn(run.recording.experiment)) {
        if (scenario->holdsFor(endOf(run.recording)))
            run.scenario = scenario->id();
    }
    if (m_timelineView.openedRequest() >= 0) {
        SlideOptions options = slideOptions(run);
        options.request = m_timelineView.openedRequest();
        options.showsTimeline = true;
        options.runsLive = false; // In another execution, something else may happen to that request.
        run.options = options;
    }
    return run;
}

void LectureController::add(const SavedRun &step)
{
    const bool isNew = !m_isOpen;
    openList();
    m_list->add({step}, false);
    if (isNew)
        Q_EMIT created(*m_list);
}

bool LectureController::addShownRun()
{
    const SavedRun step = shownRun();
    if (comparison() ? !endOf(step.recording).hasEnded() : !m_playback.isOfRun() || !m_playback.timeline().latest().hasEnded())
        return false;
    const bool isNew = !m_isOpen;
    openList();
    if (m_playback.isLive() && m_comparisons.isLiveRun(step.recording)) { // The page keeps the run and the user's settings.
        const QSignalBlocker blocker(m_list);
        m_list->add({step}, false);
        m_liveRow = LiveRow::Yes;
        m_hasAsked = true;
    } else {
        m_list->add({step}, false);
    }
    readSlide();
    m_comparisons.showStep(step);
    if (isNew)
        Q_EMIT created(*m_list);
    return true;
}

void LectureController::close()
{
    m_isOpen = false;
    m_prefetcher.setSteps({});
    m_liveRow = LiveRow::No;
    m_stage.setRunListOpen(false);
    m_scenarios.abandon();
    m_playback.showLive();
}

void LectureController::updatePresenting()
{
    if (SideBySide *view = comparison())
        view->setPresenting(m_playback.isPresenting());
    if (m_caption)
        m_caption->setPresenting(m_playback.isPresenting());
    const Break before = std::exchange(m_break, m_playback.isPresenting() ? Break::None : m_break);
    const SavedRun *run = m_list ? m_list->current() : nullptr;
    if (run && m_playback.isPresenting() && (!comparison() || m_comparisons.showsStep()) && before != Break::Ending)
        showRun(*run, true);
    if (std::exchange(m_wasPresenting, m_playback.isPresenting()) && !m_playback.isPresenting()) {
        m_break = Break::Taken;
        m_isEdited = false;
        if (isInLecture() && !hasReachedConclusion())
            m_list->hideConclusion();
    }
}

bool LectureController::prepareToPresent()
{
    if (m_isEdited || m_playback.isPresenting() || (comparison() && !m_comparisons.showsStep()))
        return false;
    if (m_break != Break::Taken || !(isInLecture() || canReturn()))
        return isInLecture() && m_liveRow == LiveRow::No;
    m_break = Break::Ending;
    return true;
}

void LectureController::showRun(const SavedRun &run, bool fromStart)
{
    m_slide.reset();
    if (m_comparisons.showsStep())
        m_comparisons.end();
    m_isEdited = false;
    m_break = Break::None;
    const qsizetype position = m_position = std::exchange(m_returnTo, std::nullopt).value_or(1);
    const Slide slide = slideOfRow(run);
    m_liveRow = LiveRow::No;
    m_hasAsked = true; // Until the page has this run.
    m_answer.setStep(m_list->currentRow(), run, slide);
    if (run.isText())
        return showMoment();
    const Scenario *scenario = scenarioOf(run);
    const Experiment experiment = experimentToRepeat(run.recording);
    if (slide.options.runsLive && fromStart && position <= 1 && !m_session.file().isEmpty() &&
        (scenario || canRunLive(run.recording))) {
        m_liveRow = LiveRow::Starting;
        m_playback.setStepBaseline(run.recording.baseline);
        m_playback.showLive();
        m_scenarios.select(experiment, scenario, slide.options.question);
        m_scenarios.restart(false);
    } else {
        m_scenarios.select(experiment, scenario, slide.options.question);
        m_playback.showSaved(run.recording, fromStart, std::max<qsizetype>(1, position));
    }
    m_hasAsked = !fromStart || position > slide.askedAt;
    askIfDue();
    if (!fromStart)
        showKeptView();
}

/// A lecture may be opened in front of the class, so a step that has an answer returns to its start.
void LectureController::hideAnswer()
{
    const SavedRun *step = m_list->current();
    if (!step || step->isText())
        return;
    if (const Slide &slide = slideOfRow(*step); slide.conclusion.isEmpty() && slide.answerTitle.isEmpty())
        return;
    m_comparisons.end();
    m_playback.showSaved(step->recording, true);
    m_list->hideConclusion();
}

/// Shows the comparison or the selected request of the current step. Returns false if it has none, or that is already shown.
bool LectureController::showKeptView()
{
    const SavedRun *step = m_list->current();
    if (!step || step->isText() || comparison())
        return false;
    m_comparisons.showStep(*step);
    return comparison() ||
           (step->options && m_timelineView.openedRequest() < 0 && m_timelineView.pickRequest(step->options->request));
}

void LectureController::leaveLecture()
{
    m_playback.setStepBaseline(std::nullopt);
    m_liveRow = LiveRow::No;
    if (isInLecture())
        m_list->deselect();
}

void LectureController::readSlide()
{
    m_slide.reset();
    showMoment();
}

const Slide &LectureController::slideOfRow(const SavedRun &row)
{
    if (m_slide && m_slide->first == Language::current())
        return m_slide->second;
    return m_slide.emplace(Language::current(), slideOf(row)).second;
}

void LectureController::askIfDue()
{
    if (m_hasAsked || !isInLecture() || showsText())
        return;
    if (m_playback.isLive() && (m_liveRow != LiveRow::Yes || m_session.state() != LabSession::State::Paused))
        return;
    const Slide slide = slideOfRow(*m_list->current());
    const qsizetype events = m_playback.timeline().events().size();
    if (!slide.prediction || events < slide.askedAt)
        return;
    m_hasAsked = true;
    // A presenter who has run past the moment must not get the question after the crash.
    if (events == slide.askedAt || (slide.askedAt > 1 && !m_playback.timeline().latest().kill()))
        m_predictions.ask(*slide.prediction);
}

/// It comes before the page shows the new events, so the lecture's position is still one of the planned run.
void LectureController::followManualActions()
{
    if (!m_playback.isPresenting() || !(m_liveRow == LiveRow::Yes || canReturn()))
        return;
    const bool wasPlanned = m_manualActions.isEmpty();
    m_manualActions = m_manualLog.update(m_playback.live().experiment(), m_playback.live().events());
    if (wasPlanned && !m_manualActions.isEmpty()) {
        m_predictions.forgetAnswer();
        leaveLecture();
        Q_EMIT improvised();
    }
    const Moment &now = m_playback.live().latest();
    if (now.hasLostPower() && !std::exchange(m_hasLostPower, true) && canReturn() && now.experiment().cutOutcome == 0 &&
        !m_session.isCatchingUp())
        Q_EMIT whatIfLostPower();
}

/// What differs from the step, in one line. Empty if nothing does.
QString LectureController::whatIfText(const SavedRun &planned) const
{
    const Experiment &shown = m_playback.timeline().experiment(), &plan = planned.recording.experiment;
    QStringList changes;
    if (!planned.isText()) {
        Experiment next = m_isEdited ? m_experiment.current() : shown;
        next.emptyFirst = plan.emptyFirst;
        changes = changedSettings(plan, next);
        if (changes.isEmpty())
            changes = differingSettings(next, plan);
        if (shown.cutOutcome != plan.cutOutcome && changes.isEmpty())
            changes << CaptionBar::tr("Another outcome of the power cut");
    }
    if (m_playback.isLive() && !m_manualActions.isEmpty())
        changes << CaptionBar::tr("Manually: %1").arg(actionSequenceText(m_manualActions));
    return changes.join(u"  ·  ");
}

bool LectureController::isWhatIf() const
{
    if (!m_playback.isPresenting() || showsText())
        return false;
    return isInLecture() ? m_isEdited && !whatIfText(*m_list->current()).isEmpty() : canReturn();
}

/// The texts for the run on the page: those of its step or scenario, or what a what-if has changed.
Slide LectureController::shownSlide()
{
    const Experiment &shown = m_playback.timeline().experiment();
    if (isWhatIf()) {
        const QString changes = whatIfText(isInLecture() ? *m_list->current() : *m_list->lastShown());
        const QString hint = isInLecture()              ? CaptionBar::tr("Page Down runs it.")
                             : m_predictions.isAsking() ? QString()
                                                        : CaptionBar::tr("Page Down returns to the lecture.");
        QStringList parts{changes, hint};
        parts.removeAll(QString());
        return {changes.isEmpty() ? CaptionBar::tr("Outside the lecture") : CaptionBar::tr("What if?"), parts.join(u"  ·  "), {}};
    }
    if (isInLecture())
        return slideOfRow(*m_list->current());
    const Scenario *scenario = m_scenarios.current();
    if (scenario && scenario->isSetUpIn(m_experiment.current()) && scenario->isSetUpIn(shown))
        return {{}, scenario->caption(), scenario->conclusion()};
    return {};
}

/// The user may have intervened in a live run, or chosen another outcome of its power cut.
bool LectureController::hasReachedConclusion() const
{
    const Moment &end = m_playback.timeline().latest();
    if (!m_playback.hasRun() || !end.hasEnded() || !m_playback.isAtEnd() || m_playback.hasUnrevealed() ||
        m_liveRow == LiveRow::Starting)
        return false;
    if (!m_playback.isLive())
        return true;
    const SavedRun *row = isInLecture() ? m_list->current() : nullptr;
    if (row && !scenarioOf(*row))
        return haveSameResult(end, endOf(row->recording));
    const Scenario *scenario = row ? scenarioOf(*row) : m_scenarios.current();
    return scenario && scenario->holdsFor(end);
}

/// A what-if keeps the question and the storage layers of the step that it started from.
SlideOptions LectureController::panelsFor(const Slide &slide) const
{
    const Experiment &experiment = m_playback.timeline().experiment();
    SlideOptions options = isInLecture() ? slide.options : SlideOptions();
    options.showsStorage = false; // The user can close the layers, so the stage decides whether they replace the tables.
    options.showsTables = !m_isOpen || showsTables(options, experiment);
    options.showsStorage = isInLecture() ? slide.options.showsStorage : experiment.fault.cutsPower();
    if (const SavedRun *left = canReturn() ? m_list->lastShown() : nullptr) {
        options.question = slideOptions(*left).question;
        options.showsStorage = options.showsStorage || slideOptions(*left).showsStorage;
    }
    return options;
}

void LectureController::showMoment()
{
    const Moment &end = m_playback.timeline().latest();
    const bool isPresenting = m_playback.isPresenting(), isInRun = isInLecture() && !showsText();
    const bool hasActions = m_playback.isOfRun() && end.hasEnded() && !isPresenting;
    Q_EMIT runActionsChanged(hasActions && !isInLecture(),
                             hasActions && !end.experiment().isTraffic() && m_comparisons.previousRun());
    if (isInRun && m_liveRow != LiveRow::Starting)
        m_position = end.hasEnded() && m_playback.isAtEnd() && !m_playback.hasUnrevealed()
                         ? m_list->current()->recording.events.size()
                         : m_playback.position();

    const Slide slide = shownSlide();
    if (showsText())
        showTextSlide(slide);
    using View = LectureStage::View;
    const bool isBeforeRun = isAtStart() || !m_playback.isOfRun();
    const View view = showsText()                 ? View::Text
                      : m_comparisons.showsStep() ? View::Comparison
                      : !isPresenting             ? View::None
                      : isBeforeRun               ? View::Question
                      : m_isOpen                  ? View::Run
                                                  : View::None;
    m_stage.setLectureView(view, panelsFor(isInLecture() ? slideOfRow(*m_list->current()) : slide));
    showCaption(showsText() ? Slide() : slide);

    using Header = LectureStage::Header;
    const bool isOver = end.hasEnded() && m_playback.isAtEnd() && !m_playback.hasUnrevealed();
    const bool needsHeadline = m_predictions.visibleQuestion() ||
                               (isOver && (slide.conclusion.isEmpty() || !hasReachedConclusion()));
    const bool isPlanned = view == View::Run && isInLecture() && m_playback.subject() != PageSubject::Grid;
    m_stage.setHeader(isWhatIf() && !comparison() ? Header::WhatIf
                      : !isPlanned                ? Header::Full
                      : needsHeadline             ? Header::Headline
                                                  : Header::Sentence);
}

void LectureController::showTextSlide(const Slide &slide)
{
    if (!m_textSlide) {
        m_textSlide = new TextSlideView;
        m_stage.addTextSlide(m_textSlide);
    }
    QWidget *picture = pictureOf(*m_list->current());
    m_textSlide->setPicture(picture);
    m_textSlide->setSlide(markedTitle(slide.title, slide.options), slide.caption, m_list->currentRow() == 0 && !picture);
}

/// Each kind of picture is created on first use. Null for a slide with only text.
QWidget *LectureController::pictureOf(const SavedRun &step)
{
    if (step.commitCut) {
        if (!m_commitSlide)
            m_commitSlide = new CommitSlide(m_session.workerProgram());
        m_commitSlide->setCut(*step.commitCut, m_playback.isPresenting());
        return m_commitSlide;
    }
    if (!step.isGuaranteeTable())
        return nullptr;
    if (!m_guaranteeTable) {
        m_guaranteeTable = new GuaranteePanel(m_session.workerProgram(), GuaranteePanel::Fit::Scale);
        m_guaranteeTable->source().setTable(chapterTable());
        connect(&m_guaranteeTable->view(), &GuaranteeView::counterexampleChosen, this, &LectureController::counterexampleChosen);
    }
    return m_guaranteeTable;
}

void LectureController::showCaption(const Slide &slide)
{
    const bool isAnswered = !(slide.conclusion.isEmpty() && slide.answerTitle.isEmpty()) && hasReachedConclusion();
    const bool isPresenting = m_playback.isPresenting(), isConcluded = isAnswered && !slide.conclusion.isEmpty();
    const QString text = isConcluded ? slide.fullConclusion() : slide.caption;
    const int count = isPresenting && m_isOpen ? m_list->count() : 0;
    if (!m_caption && text.isEmpty() && count == 0)
        return;
    if (!m_caption) {
        m_caption = new CaptionBar([this] { return m_list->titles(); });
        m_stage.addCaption(m_caption);
        m_caption->setPresenting(isPresenting);
        connect(m_caption, &CaptionBar::moveWanted, this, &LectureController::moveWanted);
        connect(m_caption, &CaptionBar::jumpWanted, this, [this](int index) { m_list->start(index); });
    }
    const Experiment settings = isInLecture() && !m_playback.isLive() && !slide.interventions.isEmpty()
                                    ? settingsAsRun(m_list->current()->recording)
                                    : m_playback.timeline().experiment();
    const bool showsSettings = count > 0 && !showsText() && !m_comparisons.showsStep() && !slide.captionHasSettings;
    const bool isAfterCrash = stepPrediction() && m_liveRow != LiveRow::Starting &&
                              m_answer.isAnsweredByCrash(m_playback.position());
    const bool marksAnswer = isAfterCrash || (isConcluded && stepPrediction());
    m_caption->setText(text, isConcluded);
    m_caption->setAnswer(marksAnswer ? m_answer.contentAt(m_playback.moment()) : AnswerRow::Content());
    m_caption->setTitle(isAnswered && !slide.answerTitle.isEmpty() ? slide.answerTitle
                        : isAfterCrash                             ? crashRowsSentence(m_playback.moment())
                                                                   : markedTitle(slide.title, slide.options));
    m_caption->setSettings(showsSettings ? std::optional(settings) : std::nullopt, slide.interventions);
    m_caption->setPlace(isInLecture() ? m_list->currentRow() : -1, count);
    m_caption->setVisible(!m_caption->isEmpty() && (!comparison() || m_comparisons.showsStep()));
}

bool LectureController::isInLecture() const
{
    return m_list && m_list->current();
}

const SavedRun *LectureController::currentStep() const
{
    return m_list ? m_list->current() : nullptr;
}

bool LectureController::showsText() const
{
    return isInLecture() && m_list->current()->isText();
}

bool LectureController::isPresentingStep() const
{
    return m_playback.isPresenting() && isInLecture() && !m_isEdited;
}

std::optional<Prediction> LectureController::stepPrediction() const
{
    const bool hasAsked = m_playback.isPresenting() && isInLecture() && !isWhatIf() && m_predictions.isEnabled();
    return hasAsked ? m_answer.prediction() : std::nullopt;
}

void LectureController::repeatIfRewound()
{
    if (!isPresentingStep() || showsText() || m_liveRow == LiveRow::Starting)
        return;
    const qsizetype position = std::max<qsizetype>(1, m_playback.position());
    if (position == m_playback.timeline().events().size() || (position > 1 && position != slideOfRow(*m_list->current()).askedAt))
        return;
    m_returnTo = position;
    m_list->start(m_list->currentRow());
}

bool LectureController::go(int by)
{
    if (isInLecture() && by > 0 && showKeptView())
        return true;
    return isInLecture() && m_list->go(by, m_caption && m_caption->skipsOptionalSteps());
}

bool LectureController::canReturn() const
{
    return m_list && m_list->canReturn();
}

void LectureController::returnToLecture()
{
    if (!canReturn() && !isWhatIf())
        return;
    m_returnTo = m_position;
    if (isInLecture())
        m_list->start(m_list->currentRow());
    else
        m_list->returnToLastRun();
}

bool LectureController::isAtStart() const
{
    return m_playback.position() <= 1 || m_liveRow == LiveRow::Starting;
}

} // namespace retrylab
