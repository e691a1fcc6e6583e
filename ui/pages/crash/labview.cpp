#include "pages/crash/labview.h"

#include "export/lecture/scenario.h"
#include "export/sheet/labsheets.h"
#include "export/sheet/trafficsheet.h"
#include "model/history/timeline.h"
#include "pages/crash/deliverybar.h"
#include "pages/crash/presentation/sidebyside.h"
#include "pages/crash/racebar.h"
#include "pages/crash/raildeck.h"
#include "pages/crash/settings/choicebar.h"
#include "pages/crash/settings/settingsdrawer.h"
#include "pages/crash/tablecolumn.h"
#include "pages/crash/timelinepanel.h"
#include "simulation/search/sweepsettings.h"
#include "views/code/codepanel.h"
#include "views/durability/cutoutcomelist.h"
#include "views/durability/layersview.h"
#include "views/durability/levelgridview.h"
#include "views/explanation/headlinebar.h"
#include "views/explanation/whypanel.h"
#include "views/guarantees/guaranteerow.h"
#include "views/steps/fileopstrip.h"
#include "views/tables/matrixpanel.h"
#include "views/timeline/timelineview.h"

#include <QEvent>

#include <algorithm>

namespace retrylab {

namespace {

/// The viewer must hear of a new timeline before any other widget: a resize would otherwise read events that no longer exist.
RunViewer &connectViewer(RunViewer &viewer, PlaybackModel &playback)
{
    QObject::connect(&playback, &PlaybackModel::timelineReplaced, &viewer, [&] { viewer.follow(playback.timeline()); });
    QObject::connect(&playback, &PlaybackModel::eventsAdded, viewer.diagram(), &TimelineView::eventsAppended);
    QObject::connect(&playback, &PlaybackModel::momentChanged, &viewer,
                     [&](const Moment &moment) { viewer.setPosition(playback.position(), moment); });
    QObject::connect(&playback, &PlaybackModel::requestSelected, &viewer, &RunViewer::selectRequest);
    QObject::connect(&viewer, &RunViewer::requestSelected, &playback, &PlaybackModel::selectRequest);
    QObject::connect(&viewer, &RunViewer::positionPicked, &playback, &PlaybackModel::seek);
    playback.setStops([&viewer] { return viewer.diagram()->rowPositions(); });
    return viewer;
}

} // namespace

LabView::LabView(LabSession &session, QWidget *parent)
    : PageView(parent), m_session(session), m_playback(session.timeline(), this), m_tracker(m_settings, m_playback),
      m_predictions(m_playback, [this] { return m_panels.matrix->hidesPresent(); }),
      m_toggles(this), m_panels{.headline = new HeadlineBar,
                                .choices = new ChoiceBar,
                                .drawer = new SettingsDrawer(m_settings),
                                .guarantees = new GuaranteeRow(session.workerProgram()),
                                .rails = new RailDeck(m_toggles.action(PanelToggles::Outcomes)),
                                .fileOps = new FileOpStrip,
                                .timeline = new TimelinePanel(m_playback, m_toggles, connectViewer(m_viewer, m_playback)),
                                .grid = new LevelGridView,
                                .tables = new TableColumn(session, m_playback, m_predictions, m_viewer.tables()),
                                .layers = new LayersView,
                                .outcomes = new CutOutcomeList,
                                .matrix = new MatrixPanel,
                                .code = new CodePanel,
                                .why = new LazyPanel<WhyPanel>},
      m_layout(*this, m_panels, m_toggles), m_cases(session, *m_panels.matrix, this),
      m_durability(session, m_settings, m_playback, m_predictions, m_panels),
      m_traffic(session, m_settings, m_tracker, m_playback, *m_panels.timeline),
      m_guarantees(m_settings, m_playback, m_predictions, m_toggles, *m_panels.guarantees),
      m_narrator(
          session, m_settings, m_tracker, m_playback, m_predictions, m_cases, m_durability,
          [this] { return m_lecture.openingQuestion(); }, *m_panels.headline, *m_panels.why),
      m_nextStep(m_settings, m_playback, m_tracker, m_predictions, m_cases, m_durability, *m_panels.headline),
      m_scenarios(session, m_settings, m_playback, m_predictions),
      m_lecture(session, m_settings, m_playback, m_predictions, m_scenarios, m_layout, *m_viewer.diagram()),
      m_presenter(session, m_playback, m_predictions, m_lecture, m_tracker, *m_panels.headline),
      m_rehearsal(session.workerProgram(), m_playback, m_lecture)
{
    connectSettings();
    connectPlayback();
    connectSession();
    connectRunControls();
    connectCases();
    connectPanels();
    m_narrator.subscribe();
    m_nextStep.subscribe();
    connect(&m_nextStep, &NextStepController::runWanted, this, &LabView::runWanted);
    connect(&m_traffic, &TrafficController::runWanted, this, &LabView::runWanted);
    connect(&m_nextStep, &NextStepController::lessonsWanted, this, &LabView::lessonsWanted);
    connect(m_panels.choices, &ChoiceBar::chapterWanted, this, &LabView::chapterWanted);
    connect(m_panels.choices, &ChoiceBar::scenarioPicked, &m_scenarios, &ScenarioController::start);
    connect(&m_scenarios, &ScenarioController::currentChanged, m_panels.choices, &ChoiceBar::setScenario);
    connect(m_panels.timeline, &TimelinePanel::lectureWanted, &m_lecture, &LectureController::returnToLecture);
    connect(m_panels.timeline, &TimelinePanel::addWanted, &m_lecture, &LectureController::addShownRun);
    connect(m_panels.timeline, &TimelinePanel::comparisonWanted, &m_lecture, &LectureController::compareWithPrevious);
    connect(&m_lecture, &LectureController::runActionsChanged, m_panels.timeline, &TimelinePanel::setRunActions);
    connect(&m_scenarios, &ScenarioController::ready, &m_presenter, &Presenter::noteScenarioReady);
    connect(&m_presenter, &Presenter::whatIfWanted, &m_scenarios, [this] {
        if (!m_scenarios.isStarting())
            m_scenarios.restart();
    });
    connect(m_panels.code, &CodePanel::failed, this, &LabView::failed);
    connect(&m_lecture, &LectureController::failed, this, &LabView::failed);
    connect(&m_durability, &DurabilityController::failed, this, &LabView::failed);
    connect(&m_durability, &DurabilityController::aboutToRepeat, this, &LabView::goLiveWithShownSettings);
    connect(&m_durability, &DurabilityController::runWanted, this, &LabView::runWanted);
    connect(&m_durability, &DurabilityController::gridCaseWanted, this, [this](const Experiment &experiment) {
        Q_EMIT caseWanted(experiment, [] { return RailDeck::tr("Compare levels"); });
    });
    retranslate();
    m_settings.set(ExperimentModel::defaults());
}

void LabView::connectSettings()
{
    ChoiceBar *choices = m_panels.choices;
    RailDeck *rails = m_panels.rails;
    connect(&m_settings, &ExperimentModel::changed, this, [this](const Experiment &experiment) {
        m_panels.timeline->race().setSchedule(experiment.schedule);
        m_panels.choices->setExperiment(experiment);
        m_panels.rails->setExperiment(experiment);
        m_panels.fileOps->setExperiment(experiment);
        m_panels.code->setExperiment(experiment);
        m_viewer.tables()->setNextExperiment(experiment);
        m_cases.setBase(experiment);
        const Moment moment = m_playback.moment();
        updateRails(moment, m_playback.activeWorker(moment));
        updateHeading();
    });
    connect(&m_settings, &ExperimentModel::ownDesignsChanged, choices, &ChoiceBar::setOwnDesigns);
    connect(&m_settings, &ExperimentModel::ownDesignsChanged, rails, &RailDeck::setOwnDesigns);
    connect(&m_settings, &ExperimentModel::originChanged, this, [this, choices] {
        choices->setBorrowedFrom(m_settings.origin(), m_settings.hasBorrowedBefore());
        if (m_settings.isBorrowed())
            compareWith({}); // The comparison belonged to the previous experiment.
    });

    connect(choices, &ChoiceBar::designPicked, this, &LabView::chooseDesign);
    connect(choices, &ChoiceBar::edited, &m_settings, &ExperimentModel::edit);
    connect(choices, &ChoiceBar::ownSettingsWanted, &m_settings, &ExperimentModel::giveBack);
    connect(choices, &ChoiceBar::returnWanted, &m_settings, &ExperimentModel::goBack);
    connect(choices, &ChoiceBar::adviceWanted, this, &LabView::adviceWanted);
    connect(rails, &RailDeck::killGapPicked, this, [this](std::optional<int> gap) { m_settings.setKillPoint(gap); });
    connect(rails, &RailDeck::targetPicked, this, [this](const FaultTarget &target) {
        m_settings.edit([&target](Experiment &experiment) { experiment.fault.target = target; });
    });
    connect(rails, &RailDeck::anywherePicked, this,
            [this] { m_settings.edit([](Experiment &experiment) { experiment.fault.place = FaultPlace::anywhere(); }); });
    connect(rails, &RailDeck::relayKillGapPicked, &m_settings, &ExperimentModel::setRelayKillPoint);
    connect(m_panels.fileOps, &FileOpStrip::killOpPicked, &m_settings, &ExperimentModel::setKillPoint);
    connect(&m_panels.timeline->race(), &RaceBar::scheduleDropped, &m_settings, &ExperimentModel::dropSchedule);
}

void LabView::connectPlayback()
{
    connect(&m_playback, &PlaybackModel::timelineReplaced, this, &LabView::updateHeading);
    connect(&m_playback, &PlaybackModel::subjectChanged, this, &LabView::updateSubject);
    connect(&m_rehearsal, &Rehearsal::expected, this, [this](const Recording &run, qsizetype requests) {
        m_viewer.diagram()->setExpectedRun(run, requests);
        m_viewer.tables()->setExpectedRun(run);
    });
    connect(&m_lecture, &LectureController::comparisonToggled, this, &LabView::updateSubject);
    connect(m_panels.rails, &RailDeck::gridToggled, &m_playback, &PlaybackModel::setGridShown);
    connect(&m_layout, &LabLayout::gridToggled, &m_playback, &PlaybackModel::setGridShown);
    connect(&m_playback, &PlaybackModel::eventsAdded, this, &LabView::updateRaceBar);
    connect(&m_playback, &PlaybackModel::momentChanged, this, &LabView::updateRails);
    connect(&m_playback, &PlaybackModel::requestSelected, this, [this] { updateRails(m_playback.moment(), -1); });
    connect(&m_playback, &PlaybackModel::momentChanged, m_panels.fileOps, &FileOpStrip::setMoment);
    connect(&m_playback, &PlaybackModel::momentChanged, m_panels.code, &CodePanel::setMoment);
    connect(&m_playback, &PlaybackModel::momentChanged, this, [this](const Moment &moment) {
        updateDeliveryBar(moment);
        coverResults();
        m_viewer.diagram()->setFileName(m_playback.fileName(m_session.file()));
        const std::optional<CrashQuestion> question = m_predictions.visibleQuestion();
        m_viewer.diagram()->setAskedRequest(question ? moment.assessment().indexOf(question->request) : -1);
    });
    connect(&m_viewer, &RunViewer::attemptSelected, &m_playback, &PlaybackModel::selectClient);

    connect(m_panels.headline, &HeadlineBar::answered, &m_predictions, &PredictionController::answer);
    connect(&m_presenter, &Presenter::continueWanted, this, &LabView::continueWanted);
    connect(&m_predictions, &PredictionController::liveQuestionChanged, this, [this] {
        coverResults();
        updateRaceBar();
    });
}

void LabView::connectSession()
{
    connect(&m_session, &LabSession::choicesChanged, this, &LabView::updateRaceBar);
    connect(&m_session, &LabSession::asked, this, [this] {
        if (m_session.state() == LabSession::State::Paused)
            m_predictions.askAboutLiveRun();
    });
    connect(&m_session, &LabSession::timelineReset, this, [this] {
        m_predictions.closeLiveQuestion();
        updateRaceBar();
        m_playback.liveRestarted();
    });
    connect(&m_session, &LabSession::timelineGrew, &m_playback, &PlaybackModel::sync);
    connect(&m_session, &LabSession::stateChanged, this, [this](LabSession::State state) {
        if (state != LabSession::State::Paused)
            m_predictions.closeLiveQuestion();
        updateRaceBar();
        m_playback.refresh();
    });
}

/// The controls on the page that start a run or act on one.
void LabView::connectRunControls()
{
    TimelinePanel *timeline = m_panels.timeline;
    connect(m_panels.guarantees, &GuaranteeRow::counterexampleChosen, this, &LabView::playCounterexample);
    connect(m_panels.guarantees, &GuaranteeRow::tableWanted, this, &PageView::allDesignsRequested);
    connect(&m_lecture, &LectureController::counterexampleChosen, this, &LabView::playCounterexample);
    connect(m_panels.fileOps, &FileOpStrip::unfolded, &m_session, &LabSession::setStepsInto);
    connect(&timeline->race(), &RaceBar::chosen, this, [this](const Choice &choice) {
        showLive();
        m_session.onRun([choice](Run &run) { run.step(choice); });
    });
    connect(timeline, &TimelinePanel::resumeRequested, this, [this] { resumeHere(); });
    connect(&timeline->messages(), &DeliveryBar::chosen, this,
            [this](const Choice &choice) { actOnMessage([choice](Run &run) { run.step(choice); }); });
    connect(&timeline->messages(), &DeliveryBar::heldBack, this,
            [this](const Choice &arrival) { actOnMessage([arrival](Run &run) { run.holdBack(arrival); }); });
}

void LabView::connectCases()
{
    RailDeck *rails = m_panels.rails;
    connect(&m_playback, &PlaybackModel::aboutToShowLive, &m_cases, &CaseRunner::stop);
    connect(&m_playback, &PlaybackModel::timelineReplaced, this, [this] {
        if (m_playback.source() == PlaybackModel::Source::Saved)
            m_cases.stop();
    });
    connect(&m_session, &LabSession::timelineGrew, this, [this] {
        if (m_playback.live().events().constLast().kind == EventKind::RunEnded)
            m_cases.runCaseOf(m_playback.live().latest());
    });
    connect(&m_cases, &CaseRunner::sweepFinished, this, &LabView::showSweep);
    connect(&m_cases, &CaseRunner::failed, this, &LabView::failed);
    connect(&m_cases, &CaseRunner::caseShown, &m_playback, &PlaybackModel::showCase);
    connect(&m_cases, &CaseRunner::killPointPicked, this, [this](const Experiment &picked) {
        if (picked.fault.place.relayStep())
            m_settings.setRelayKillPoint(picked.fault.place.relayStep());
        else
            m_settings.setKillPoint(picked.fault.place.step());
    });
    connect(&m_cases, &CaseRunner::fatesChanged, this, [this, rails] {
        rails->setKillPointResults(m_cases.fates());
        if (!m_cases.isComplete())
            m_playback.setSweepShown(false);
        else if (m_narrator.showsStoppedSweep() && subject() == PageSubject::Recording)
            showSweep();
    });
    connect(&m_cases, &CaseRunner::watchingChanged, rails, &RailDeck::setRunning);
    connect(rails, &RailDeck::everyKillPointRequested, &m_cases, &CaseRunner::watchAll);
    connect(rails, &RailDeck::stopWanted, &m_cases, &CaseRunner::cancelSweep);
    connect(rails, &RailDeck::otherPicked, this, &LabView::compareWith);
    connect(rails, &RailDeck::resultPicked, this, [this](int row, bool isOther) {
        m_cases.showCase(row, isOther);
        m_playback.seekToCrash();
    });
    connect(m_panels.matrix, &MatrixPanel::predicted, &m_playback, &PlaybackModel::refresh);
}

void LabView::connectPanels()
{
    // Closed panels are not updated. Queued, because a panel may open while the models are announcing a change.
    connect(&m_toggles, &PanelToggles::changed, &m_playback, &PlaybackModel::refresh, Qt::QueuedConnection);
    connect(&m_playback, &PlaybackModel::momentChanged, this, [this] {
        if (WhyPanel *why = m_panels.why->openPanel()) {
            why->setOffersLesson(!m_playback.isPresenting());
            connect(why, &WhyPanel::lessonWanted, this, &PageView::lessonRequested, Qt::UniqueConnection);
        }
    });
    connect(&m_layout, &LabLayout::controlsMoved, this, &PageView::toolbarPlaceChanged);
    connect(&m_layout, &LabLayout::exitWanted, this, &LabView::exitWanted);
    addActions(m_toggles.lectureActions()); // Their keys work while the menus are hidden.
    connect(m_panels.choices, &ChoiceBar::levelPicked, &m_toggles, &PanelToggles::openStorage);
    connect(&m_settings, &ExperimentModel::originChanged, &m_toggles, &PanelToggles::forgetSettings);
    connect(&m_settings, &ExperimentModel::changed, this, &LabView::updateStorageToggle);
    connect(&m_lecture, &LectureController::storageWanted, this, [this](std::optional<bool> wanted) {
        m_toggles.setStorageWanted(wanted);
        updateStorageToggle();
    });
    connect(&m_playback, &PlaybackModel::timelineReplaced, this, &LabView::updateStorageToggle);
}

void LabView::updateStorageToggle()
{
    m_toggles.follow(experiment(), m_playback.isOfRun() ? &m_playback.timeline().experiment() : nullptr);
}

bool LabView::awaitsResults() const
{
    return m_cases.isRunningInBackground() || m_durability.levels().isLookingForFix() || m_panels.guarantees->isSearching() ||
           m_rehearsal.isRunning();
}

QList<QAction *> LabView::runActions() const
{
    return m_panels.timeline->playbackActions() << m_panels.tables->deleteAction();
}

// ---- settings ----

void LabView::borrow(const Experiment &experiment, const ExperimentModel::Origin &origin)
{
    showLive(); // First, so that the rail ends up with the steps of this experiment and not those of the last run.
    m_settings.borrow(experiment, origin);
}

QString LabView::problem() const
{
    return m_panels.drawer->problem();
}

void LabView::playCounterexample(const Experiment &experiment)
{
    showLive();
    m_settings.tryOut(experiment, [] { return tr("Counterexample"); });
    Q_EMIT runWanted();
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): the menu that owns the design may be rebuilt.
void LabView::chooseDesign(Design design)
{
    if (m_settings.isTryingOut())
        m_settings.goBack();
    if (m_cases.other() == design)
        compareWith({}); // It would be compared with itself.
    m_settings.setDesign(design);
}

void LabView::compareWith(const std::optional<Design> &other)
{
    m_panels.rails->setOther(other);
    m_cases.setOther(other);
    m_playback.refresh();
}

// ---- the subject ----

void LabView::updateSubject()
{
    const PageSubject current = subject();
    if (current != PageSubject::LiveRun && m_session.state() == LabSession::State::Running)
        m_session.setPace(Run::Paused); // Nobody would see it, and the toolbar no longer refers to it.
    if (current == PageSubject::Grid || showsTwoRuns())
        m_cases.stop();
    const bool showsGrid = m_playback.subject() == PageSubject::Grid;
    m_panels.rails->setGridShown(showsGrid);
    m_layout.setGridShown(showsGrid);
    updateRaceBar();
    Q_EMIT subjectChanged();
}

/// Makes the finished sweep the subject. Its example is the first kill point that failed, or else the last one.
void LabView::showSweep()
{
    if (m_playback.source() != PlaybackModel::Source::Case || !m_cases.isComplete())
        return;
    const QList<KillPointResults> results = m_cases.fates();
    const auto failing = std::ranges::find_if(results, [](const KillPointResults &one) { return !one.fatal().isEmpty(); });
    if (failing != results.end())
        m_cases.showCase(failing->fatal().constFirst(), failing != results.begin());
    m_playback.seek(m_playback.timeline().events().size());
    m_playback.setSweepShown(true);
}

/// For repeating a recording as the live run. The settings become those of a case, unless the user has changed them since.
void LabView::goLiveWithShownSettings()
{
    if (m_playback.isLive())
        return;
    const bool adopts = m_playback.source() == PlaybackModel::Source::Case && !m_tracker.differFromShownRun();
    const Experiment shown = m_playback.shownCase().experiment;
    showLive();
    if (!adopts)
        return;
    if (shown.design == experiment().design && !experiment().isTraffic() && m_cases.appliesTo(shown))
        m_settings.edit([&shown](Experiment &settings) { settings.fault = shown.fault; });
    else
        m_settings.borrow(shown, [] { return RailDeck::tr("Try every kill point"); });
}

void LabView::updateRails(const Moment &moment, int activeWorker)
{
    if (m_playback.subject() == PageSubject::Grid || !m_playback.isOfRun())
        return m_panels.rails->setMoment(Moment(), -1, {});
    Experiment run = moment.experiment();
    if (m_playback.isLive()) // The user may have typed another request for a retry.
        run.request = experiment().request;
    const int request = m_viewer.diagram()->tracedRequest();
    const bool isAboutAll = run.clients > 1 && moment.hasEnded() && activeWorker < 0; // No attempt stands for all.
    const auto [shown, worker] = request >= 0 ? m_traffic.stepsOfRequest(moment, request)
                                 : isAboutAll ? std::pair(Moment(moment.experiment()), -1)
                                              : std::pair(moment, activeWorker);
    bool isRelayElsewhere = false;
    for (int index = 0; request >= 0 && index < shown.workers().size(); ++index) {
        if (shown.workers()[index].relay) // The step diagram shows the last one.
            isRelayElsewhere = shown.assessment().indexOfWorker(index) != request;
    }
    m_panels.rails->setMoment(
        shown, worker,
        {m_cases.appliesTo(run), m_tracker.differFromShownRun(), isRelayElsewhere || shown.eventCount() < moment.eventCount()});
}

// ---- moving through a run ----

/// The markers on the rail and the explanation would give the answer away.
void LabView::coverResults()
{
    const bool isAsking = m_predictions.hasLiveQuestion() && m_playback.isLive();
    const bool isUnderWay = m_playback.isPresenting() && !m_playback.timeline().latest().hasEnded();
    m_panels.rails->setCovered(isAsking || isUnderWay);
    const bool hasResult = m_playback.isOfRun() && !isUnderWay && !m_playback.hasUnrevealed() && !m_scenarios.isStarting();
    m_toggles.setExplanationOffered(!m_playback.isPresenting() || hasResult);
    if (m_panels.matrix->isCovered() != isAsking) {
        m_panels.matrix->setCovered(isAsking);
        m_panels.rails->setKillPointResults(m_cases.fates());
    }
}

/// Re-executes the shown run up to the playback position as the live run. A kill point that the user has chosen since then
/// applies to the rest of it. With `messageAction`, messages are delivered manually, starting with that action.
void LabView::resumeHere(const std::function<void(Run &)> &messageAction)
{
    Recording earlier = m_playback.recording(m_session.file());
    const Experiment &chosen = experiment();
    const bool takesKillPoint = !m_playback.moment().kill() && chosen.design == earlier.experiment.design &&
                                chosen.isTraffic() == earlier.experiment.isTraffic();
    if (takesKillPoint)
        earlier.experiment.fault.place = chosen.fault.place;
    qsizetype position = m_playback.position();
    if (messageAction) {
        earlier.experiment.messages = true;
        while (position > 1 && earlier.events[position - 1].kind == EventKind::WorkerStarted)
            --position; // A worker starts only after the request has arrived.
    }
    if (!takesKillPoint)
        goLiveWithShownSettings();
    m_session.resume(earlier, position, messageAction);
    showLive();
}

void LabView::actOnMessage(const std::function<void(Run &)> &action)
{
    if (m_playback.isLive() && m_playback.isAtEnd())
        m_session.onPausedRun(action);
    else
        resumeHere(action);
}

void LabView::updateHeading()
{
    const Experiment &used = m_playback.timeline().experiment();
    const bool isLive = m_playback.isLive(), isPresenting = m_playback.isPresenting();
    QString heading = tr("What happened");
    if (m_playback.source() == PlaybackModel::Source::Case)
        heading = (used.fault.cutsPower() ? tr("Recording: simulated power cut %1") : tr("Recording: killed %1"))
                      .arg(m_playback.shownCase().label());
    else if (m_tracker.differFromShownRun())
        heading = used.design == experiment().design ? tr("What happened with the previous settings")
                                                     : tr("What happened: %1").arg(used.design.title());
    const bool isLecture = isPresenting && m_playback.source() == PlaybackModel::Source::Saved;
    m_panels.timeline->setHeading(heading, !isLive && !isLecture);
    m_panels.timeline->setLeftLecture(isLive && isPresenting && m_lecture.canReturn());
}

void LabView::updateRaceBar()
{
    const bool isLecture = m_playback.isPresenting() && (m_lecture.isInLecture() || m_lecture.canReturn());
    const bool isPaused = m_session.state() == LabSession::State::Paused && !m_predictions.hasLiveQuestion() && !isLecture &&
                          subject() == PageSubject::LiveRun && !m_playback.live().experiment().isTraffic();
    m_panels.timeline->race().setRun(m_playback.live().latest(), m_session.choices(), isPaused);
}

/// Offers the messages that are in flight, unless the run delivers them automatically.
void LabView::updateDeliveryBar(const Moment &moment)
{
    const bool isCurrent = m_playback.isLive() && m_playback.isAtEnd();
    const bool isAutomatic = isCurrent && (m_session.state() == LabSession::State::Running || !moment.experiment().messages);
    const bool isHidden = isAutomatic || (m_playback.isPresenting() && !isCurrent) || m_predictions.isAsking() ||
                          moment.experiment().isTraffic();
    m_panels.timeline->messages().setMessages(isHidden ? QList<Moment::OnItsWay>() : moment.onTheWay(), isCurrent);
}

// ---- modes ----

void LabView::setAsks(bool asks)
{
    m_session.setAsks(asks);
    m_predictions.setEnabled(asks);
}

void LabView::setHidesOutcomes(bool hides)
{
    m_panels.matrix->setHidesOutcomes(hides);
    if (hides)
        m_toggles.setOpen(PanelToggles::Outcomes, true); // Predictions are made there.
    m_panels.rails->setKillPointResults(m_cases.fates());
    if (!m_cases.isComplete())
        m_playback.setSweepShown(false);
    m_playback.refresh();
}

void LabView::setPresenting(bool presenting)
{
    m_toggles.setPresenting(presenting); // First, while the user's own panel is still open.
    m_playback.setPresenting(presenting);
    m_panels.choices->setPresenting(presenting);
    m_panels.rails->setPresenting(presenting);
    m_panels.timeline->timeline().setPresented(presenting);
    m_layout.setPresenting(presenting);
    m_lecture.updatePresenting();
    m_rehearsal.update();
    updateHeading();
    updateRaceBar();
    m_playback.refresh();
}

PageView::ToolbarPlace LabView::toolbarPlace() const
{
    if (!m_layout.presentsLecture())
        return ToolbarPlace::Top;
    return m_toggles.isWhatIfOpen() ? ToolbarPlace::Bottom : ToolbarPlace::Hidden;
}

void LabView::setAnimated(bool animated)
{
    m_panels.layers->setAnimated(animated);
    m_viewer.tables()->setAnimated(animated);
    m_presenter.setAnimated(animated);
}

void LabView::resizeEvent(QResizeEvent *event)
{
    m_panels.headline->fitToWindow();
    m_layout.fitHeader();
    PageView::resizeEvent(event);
}

void LabView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        retranslate();
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange)
        m_playback.refresh();
    PageView::changeEvent(event);
}

void LabView::retranslate()
{
    updateHeading();
    m_toggles.retranslate();
    if (m_settings.isBorrowed())
        m_panels.choices->setBorrowedFrom(m_settings.origin(), m_settings.hasBorrowedBefore());
}

// ---- export ----

QList<Recording> LabView::runs() const
{
    if (subject() == PageSubject::Sweep)
        return m_cases.recordings();
    if (!m_lecture.comparison() && m_playback.hasRun())
        return {m_playback.recording(m_session.file())};
    return PageView::runs();
}

FigureContent LabView::figureContent() const
{
    if (const SideBySide *comparison = m_lecture.comparison())
        return comparison->figureContent();
    const Timeline &timeline = m_playback.timeline();
    const Experiment &used = timeline.experiment();
    const bool hasRun = m_playback.hasRun();
    FigureContent content;
    content.grid = m_durability.shownGrid();
    if (content.grid) {
        content.title = figureTitle(experiment().design);
        return content;
    }
    content.title = figureTitle(hasRun ? used.design : experiment().design);
    if (hasRun)
        content.run = Recording{used, m_session.file(), timeline.events(), m_playback.baseline()};
    content.position = m_playback.isAtEnd() && timeline.latest().hasEnded() ? kNoPosition : m_playback.position();
    content.request = m_viewer.diagram()->openedRequest();
    content.showsLayers = m_toggles.isOpen(PanelToggles::Storage);
    content.fileName = m_playback.fileName(m_session.file());
    content.showsHistogram = m_traffic.showsHistogram();
    if (subject() == PageSubject::Sweep)
        content.fates = m_cases.fates();
    // Leave out the outcomes if they belong to settings that were picked after this run.
    const Experiment &ofCases = m_cases.cases().constFirst().experiment;
    if (!m_cases.outcomes().isEmpty() && (!hasRun || (!used.isTraffic() && sweepSettings(ofCases) == sweepSettings(used)))) {
        content.cases = m_cases.cases();
        content.outcomes = m_cases.outcomes();
    }
    return content;
}

QList<std::pair<QString, Sheet>> LabView::sheets() const
{
    if (const SideBySide *comparison = m_lecture.comparison())
        return comparison->sheets();
    if (const auto *grid = findChild<LevelGridView *>(); grid && subject() == PageSubject::Grid)
        return {{tr("Compare levels"), grid->sheet()}};
    QList<std::pair<QString, Sheet>> sheets;
    if (m_playback.timeline().experiment().isTraffic())
        sheets.append({tr("Scoreboard"), scoreboardSheet(m_traffic.scoreboard())});
    for (const Sheet &table : tableSheets(m_playback.moment()))
        sheets.append({table.name, table});
    sheets.append({tr("Outcomes at each kill point"),
                   casesSheet(QStringLiteral("outcomes"), m_cases.cases(), m_cases.outcomes(), experiment().file)});
    return sheets;
}

} // namespace retrylab
