#include "pages/lab/labview.h"

#include "export/lecture/scenario.h"
#include "export/lecture/slide.h"
#include "export/sheet/labsheets.h"
#include "export/sheet/trafficsheet.h"
#include "model/history/runfacts.h"
#include "model/history/timeline.h"
#include "pages/lab/labtools.h"
#include "pages/lab/bars/playbackbar.h"
#include "pages/lab/presentation/sidebyside.h"
#include "pages/lab/bars/savedrunbar.h"
#include "pages/lab/settings/scenariomenu.h"
#include "pages/lab/settings/settingsdrawer.h"
#include "pages/lab/setupcolumn.h"
#include "pages/lab/state/labdriver.h"
#include "pages/lab/tablecolumn.h"
#include "pages/lab/tracecolumn.h"
#include "views/code/codepanel.h"
#include "views/durability/layersview.h"
#include "views/durability/levelgridview.h"
#include "views/explanation/headlinebar.h"
#include "views/guarantees/guaranteerow.h"
#include "views/run/runfigure.h"
#include "views/timeline/requestscene.h"
#include "views/timeline/timelineview.h"

#include <QAction>
#include <QEvent>

#include <utility>

namespace retrylab {

namespace {

constexpr int kCoveredPaceMs = 250;

bool hasClientWithoutReply(const Timeline &run)
{
    return std::ranges::count(run.latest().clients(), Moment::Client::State::BackingOff, &Moment::Client::state) > 0;
}

/// The viewer must hear of a new timeline before any other widget: a resize would otherwise read events that no longer exist.
RunViewer &connectViewer(RunViewer &viewer, PlaybackModel &playback)
{
    QObject::connect(&playback, &PlaybackModel::timelineReplaced, &viewer, [&] { viewer.follow(playback.timeline()); });
    QObject::connect(&playback, &PlaybackModel::eventsAdded, viewer.timelineView(), &TimelineView::eventsAppended);
    QObject::connect(&playback, &PlaybackModel::momentChanged, &viewer,
                     [&](const Moment &moment) { viewer.setPosition(playback.position(), moment); });
    QObject::connect(&playback, &PlaybackModel::requestSelected, &viewer, &RunViewer::selectRequest);
    QObject::connect(&viewer, &RunViewer::requestSelected, &playback, &PlaybackModel::selectRequest);
    QObject::connect(&viewer, &RunViewer::positionPicked, &playback, &PlaybackModel::seek);
    QObject::connect(&viewer, &RunViewer::attemptSelected, &playback, &PlaybackModel::selectClient);
    playback.setStops([&viewer] { return viewer.timelineView()->rowPositions(); });
    return viewer;
}

} // namespace

LabView::LabView(LabSession &session, QWidget *parent)
    : PageView(parent), m_session(session), m_playback(session.timeline(), this), m_tracker(m_settings, m_playback),
      m_predictions(m_playback), m_outcomes(session, m_settings, m_playback, m_predictions),
      m_toggles(this), m_columns{new SetupColumn(m_settings, m_outcomes, session.workerProgram()),
                                 new TraceColumn(m_playback, m_toggles, connectViewer(m_viewer, m_playback)),
                                 new TableColumn(session, m_playback, m_viewer.tables()),
                                 new SettingsDrawer(m_settings, m_outcomes)},
      m_tools(new LabTools(this)), m_layout(*this, m_columns, m_settings, m_toggles),
      m_durability(session, m_settings, m_playback, *m_columns.trace),
      m_traffic(session, m_settings, m_tracker, m_playback, *m_columns.trace),
      m_scenarios(session, m_settings, m_playback, m_predictions), m_comparisons(session, m_playback, m_layout),
      m_manual(session, m_settings, m_playback, m_predictions, m_toggles, *m_columns.trace),
      m_presenter(session, m_playback, m_predictions, m_comparisons, m_tracker, m_columns.trace->headline()),
      m_rehearsal(session.workerProgram(), m_playback), m_fixes(session.workerProgram())
{
    connectSetup();
    connectTrace();
    connectSession();
    connectPresenting();
    connectReport();
    connect(&m_traffic, &TrafficController::runWanted, this, &LabView::runWanted);
    connect(&m_durability, &DurabilityController::runWanted, this, &LabView::runWanted);
    m_settings.set(ExperimentModel::defaults());
}

void LabView::connectSetup()
{
    SetupColumn *setup = m_columns.setup;
    connect(setup, &SetupColumn::adviceWanted, this, &LabView::adviceWanted);
    connect(setup, &SetupColumn::levelsWanted, this, [this] { m_playback.setGridShown(true); });
    connect(&setup->guarantees(), &GuaranteeRow::counterexampleChosen, this, &LabView::playCounterexample);
    connect(&m_settings, &ExperimentModel::changed, this, [this](const Experiment &experiment) {
        m_columns.trace->code().setExperiment(experiment);
        m_viewer.tables()->setNextExperiment(experiment);
    });

    ScenarioMenu *examples = &m_tools->examples();
    connect(examples, &ScenarioMenu::lectureWanted, this, &LabView::suppliedLectureWanted);
    connect(examples, &ScenarioMenu::picked, &m_scenarios, &ScenarioController::start);
    connect(examples, &ScenarioMenu::ownSettingsWanted, &m_settings, &ExperimentModel::giveBack);
    connect(&m_scenarios, &ScenarioController::currentChanged, this,
            [setup, examples](const Scenario *scenario, bool isModified) {
                examples->setCurrent(scenario);
                setup->setShowsExample(scenario && !isModified);
            });
}

void LabView::connectTrace()
{
    TraceColumn *trace = m_columns.trace;
    connect(&trace->headline(), &HeadlineBar::answered, &m_predictions, &PredictionController::answer);
    connect(&trace->code(), &CodePanel::failed, this, &LabView::failed);
    connect(&m_playback, &PlaybackModel::subjectChanged, this, &LabView::updateSubject);
    connect(&m_playback, &PlaybackModel::momentChanged, &trace->code(), &CodePanel::setMoment);
    connect(&m_playback, &PlaybackModel::momentChanged, this, [this, trace](const Moment &moment) {
        trace->timeline().setFileName(m_playback.fileName(m_session.file()));
        const std::optional<CrashQuestion> question = m_predictions.visibleQuestion();
        trace->timeline().setQuestion(question ? std::optional(moment.assessment().indexOf(question->request)) : std::nullopt);
        trace->timeline().setAnimated(m_isAnimated && !(m_playback.isLive() && m_session.isAtFullSpeed()));
        m_columns.setup->setAsking(question.has_value());
    });
    // Closed panels are not updated. Queued, because a panel may open while the models are announcing a change.
    connect(&m_toggles, &PanelToggles::changed, &m_playback, &PlaybackModel::refresh, Qt::QueuedConnection);
}

void LabView::connectSession()
{
    connect(&m_session, &LabSession::asked, this, [this] {
        if (m_session.state() != LabSession::State::Paused)
            return;
        const Moment &run = m_playback.live().latest();
        const bool isAtKillPoint = run.kill() && !run.kill()->byHand;
        if (isServerCovered()) // A question would reveal the fault, so the run stops where a client notices it.
            m_session.playUntil(kCoveredPaceMs, hasClientWithoutReply);
        else if (isAtKillPoint && m_columns.setup->isVisible() && m_outcomes.showsOutcomeOf(run.experiment()))
            Q_EMIT m_predictions.continueLive(); // The answer is on the screen.
        else
            m_predictions.askAboutLiveRun();
    });
    connect(&m_session, &LabSession::timelineReset, this, [this] {
        m_hasOnlyStepped = m_session.state() == LabSession::State::Paused;
        m_predictions.closeLiveQuestion();
        m_playback.liveRestarted();
    });
    connect(&m_session, &LabSession::timelineGrew, &m_playback, &PlaybackModel::sync);
    connect(&m_session, &LabSession::stateChanged, this, [this](LabSession::State state) {
        m_hasOnlyStepped = false;
        if (state != LabSession::State::Paused)
            m_predictions.closeLiveQuestion();
        m_playback.refresh();
    });
}

void LabView::connectPresenting()
{
    connect(m_tools, &LabTools::addWanted, this, &PageView::addToLectureRequested);
    connect(m_columns.trace, &TraceColumn::comparisonWanted, &m_comparisons, &ComparisonController::compareWithPrevious);
    connect(&m_comparisons, &ComparisonController::visibilityChanged, this, &LabView::updateSubject);
    connect(&m_comparisons, &ComparisonController::trafficPairWanted, this,
            [this](const Recording &pair) { showSavedRun({pair}); });
    connect(&m_scenarios, &ScenarioController::ready, &m_presenter, &Presenter::noteScenarioReady);
    connect(&m_presenter, &Presenter::continueWanted, this, &LabView::continueWanted);
    connect(&m_presenter, &Presenter::whatIfWanted, &m_scenarios, [this] {
        if (!m_scenarios.isStarting())
            m_scenarios.restart();
    });
    connect(&m_rehearsal, &Rehearsal::expected, this, [this](const Recording &run, qsizetype requests) {
        m_viewer.timelineView()->setExpectedRun(run, requests);
        m_viewer.tables()->setExpectedRun(run);
    });
    connect(&m_layout, &LabLayout::gridToggled, &m_playback, &PlaybackModel::setGridShown);
    connect(&m_layout, &LabLayout::controlsMoved, this, &PageView::toolbarPlaceChanged);
    connect(&m_layout, &LabLayout::exitWanted, this, &LabView::exitWanted);
    // Their keys work while the menus are hidden.
    addActions(m_toggles.lectureActions() << m_toggles.action(PanelToggles::Cover) << m_manual.keyActions());
}

void LabView::connectReport()
{
    connect(&m_settings, &ExperimentModel::changed, this, &LabView::refresh);
    connect(&m_tracker, &SettingsTracker::changed, this, &LabView::refresh);
    connect(&m_playback, &PlaybackModel::momentChanged, this, &LabView::refresh);
    connect(&m_playback, &PlaybackModel::requestSelected, this, &LabView::refresh);
    connect(&m_predictions, &PredictionController::liveQuestionChanged, this, &LabView::refresh);
    connect(&m_outcomes, &KillPointOutcomes::changed, this, &LabView::refresh);
    connect(&m_toggles, &PanelToggles::changed, this, &LabView::refresh);
    connect(&m_scenarios, &ScenarioController::currentChanged, this, &LabView::refresh);
    connect(&m_comparisons, &ComparisonController::visibilityChanged, this, &LabView::refresh);
    connect(&m_durability, &DurabilityController::gridChanged, this, &LabView::refresh);
    connect(&m_columns.setup->guarantees(), &GuaranteeRow::changed, this, &LabView::refresh);
    connect(&m_fixes, &FixSource::finished, this, &LabView::refresh);

    HeadlineBar *headline = &m_columns.trace->headline();
    connect(headline, &HeadlineBar::nextStepWanted, this, &LabView::takeSuggestion);
    connect(headline, &HeadlineBar::linkActivated, this, [this] {
        if (m_report.offersCourse)
            Q_EMIT lessonsWanted();
        else
            Q_EMIT lessonRequested(QString(m_report.lesson));
    });
    connect(m_toggles.action(PanelToggles::Explanation), &QAction::toggled, this, [this](bool isWanted) {
        const Moment &end = m_playback.timeline().latest();
        const bool needsTrace = isWanted && m_playback.selectedRequest() < 0 && !hasFewRequests(end.experiment());
        if (std::exchange(m_hasOpenedTrace, needsTrace) || needsTrace)
            m_playback.selectRequest(needsTrace ? keyRequest(end) : -1);
    });
    m_columns.setup->guarantees().hide();
}

void LabView::updateSubject()
{
    if (subject() != PageSubject::LiveRun && m_session.state() == LabSession::State::Running)
        m_session.setPace(Run::Paused); // Nobody would see it, and the run controls no longer refer to it.
    Q_EMIT toolbarPlaceChanged();
    Q_EMIT subjectChanged();
}

void LabView::showSavedRun(const SavedRun &run)
{
    const SlideOptions options = slideOptions(run);
    m_scenarios.select(experimentToRepeat(run.recording), scenarioOf(run), options.question);
    m_playback.showSaved(run.recording, false);
    m_comparisons.showStep(run);
    if (options.request >= 0)
        m_viewer.timelineView()->pickRequest(options.request);
}

SavedRunBar &LabView::savedRuns()
{
    if (m_savedRuns)
        return *m_savedRuns;
    m_savedRuns = new SavedRunBar;
    m_layout.addBar(m_savedRuns);
    connect(m_savedRuns, &SavedRunBar::picked, this, &LabView::showSavedRun);
    connect(m_savedRuns, &SavedRunBar::comparisonWanted, &m_comparisons, &ComparisonController::compare);
    connect(m_savedRuns, &SavedRunBar::lectureWanted, this, &LabView::savedRunsEditWanted);
    connect(m_savedRuns, &SavedRunBar::closeWanted, this, [this] {
        m_savedRuns->setRuns({});
        restoreOwnSettings();
    });
    connect(&m_playback, &PlaybackModel::timelineReplaced, m_savedRuns, &SavedRunBar::deselect);
    return *m_savedRuns;
}

void LabView::restoreOwnSettings()
{
    m_scenarios.abandon();
    showLive();
}

bool LabView::showsSavedRun() const
{
    return m_savedRuns && m_savedRuns->currentRow() >= 0 && !showsTwoRuns();
}

bool LabView::hasFinishedRun() const
{
    if (showsTwoRuns())
        return m_comparisons.hasEnded();
    return subject() != PageSubject::Grid && m_playback.isOfRun() && m_playback.timeline().latest().hasEnded();
}

std::optional<SavedRun> LabView::asSlide() const
{
    if (!hasFinishedRun())
        return std::nullopt;
    if (showsTwoRuns())
        return m_comparisons.shownPair();
    SavedRun run{m_playback.recording(m_session.file())};
    const Scenario *scenario = m_scenarios.current();
    if (scenario && scenario->isSetUpIn(run.recording.experiment) && scenario->holdsFor(endOf(run.recording)))
        run.scenario = scenario->id();
    if (const int request = m_viewer.timelineView()->openedRequest(); request >= 0) {
        SlideOptions options = slideOptions(run);
        options.request = request;
        options.showsTimeline = true;
        options.runsLive = false; // In another execution, something else may happen to that request.
        run.options = options;
    }
    return run;
}

LabView::Parts LabView::parts()
{
    return {m_session,     m_settings,  m_tracker, m_playback, m_predictions,           m_scenarios,
            m_comparisons, m_presenter, m_toggles, m_layout,   *m_viewer.timelineView()};
}

bool LabView::turnPage(int by)
{
    if (LabDriver *driver = m_playback.driver())
        return driver->turnPage(by);
    return by > 0 ? m_presenter.next() : m_presenter.previous();
}

bool LabView::stepRow(int by)
{
    if (LabDriver *driver = m_playback.driver())
        return driver->stepRow(by);
    return by > 0 ? m_presenter.stepForward() : m_presenter.stepBack();
}

bool LabView::awaitsResults() const
{
    return m_outcomes.isRunning() || m_fixes.isSearching() || m_columns.setup->guarantees().isSearching() ||
           m_rehearsal.isRunning();
}

void LabView::borrow(const Experiment &experiment, const ExperimentModel::Origin &origin)
{
    showLive();
    m_settings.borrow(experiment, origin);
}

QString LabView::problem() const
{
    return m_columns.drawer->problem();
}

bool LabView::startRun(int pace)
{
    showLive();
    const bool asksFirst = m_outcomes.requiresQuestion();
    if (asksFirst)
        m_scenarios.restart();
    else
        m_session.start(experiment(), pace);
    return !asksFirst;
}

void LabView::playCounterexample(const Experiment &experiment)
{
    showLive();
    m_settings.tryOut(experiment, [] { return tr("Counterexample"); });
    Q_EMIT runWanted();
}

void LabView::setAsks(bool asks)
{
    m_session.setAsks(asks);
    m_predictions.setEnabled(asks);
}

void LabView::setPresenting(bool presenting)
{
    m_toggles.setPresenting(presenting); // First, while the user's own panel is still open.
    m_playback.setPresenting(presenting);
    m_layout.setPresenting(presenting);
    m_tools->setPresenting(presenting);
    if (SideBySide *pair = m_comparisons.view())
        pair->setPresenting(presenting);
    m_rehearsal.update();
    m_playback.refresh();
}

void LabView::setAnimated(bool animated)
{
    m_isAnimated = animated;
    m_columns.trace->layers().setAnimated(animated);
    m_viewer.tables()->setAnimated(animated);
    m_presenter.setAnimated(animated);
}

void LabView::setRunAction(QAction *run)
{
    m_columns.setup->setRunAction(run);
}

QList<QAction *> LabView::runActions() const
{
    return m_columns.trace->playbackBar().playbackActions() << m_columns.tables->deleteAction();
}

PageView::ToolbarPlace LabView::toolbarPlace() const
{
    if (!m_layout.presentsLecture())
        return ToolbarPlace::Top;
    return m_toggles.isOpen(PanelToggles::WhatIf) ? ToolbarPlace::Bottom : ToolbarPlace::Hidden;
}

QBoxLayout *LabView::runControlsPlace() const
{
    if (m_playback.isPresenting())
        return nullptr;
    return showsTwoRuns() ? &m_comparisons.view()->runControlsPlace() : &m_columns.trace->playbackBar().runControlsPlace();
}

QWidget *LabView::tools() const
{
    return m_tools;
}

void LabView::showEvent(QShowEvent *)
{
    m_outcomes.setPageVisible(true);
    m_durability.setPageVisible(true);
    m_fixes.setPageVisible(true);
}

void LabView::hideEvent(QHideEvent *)
{
    m_outcomes.setPageVisible(false);
    m_durability.setPageVisible(false);
    m_fixes.setPageVisible(false);
}

void LabView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        m_manual.retranslate();
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::FontChange)
        m_playback.refresh();
    PageView::changeEvent(event);
}

/// Without a run on the page, those behind the outcomes at the kill points.
QList<Recording> LabView::runs() const
{
    if (showsTwoRuns())
        return PageView::runs();
    return m_playback.hasRun() ? QList{m_playback.recording(m_session.file())} : m_outcomes.recordings();
}

FigureContent LabView::figureContent() const
{
    if (const SideBySide *comparison = m_comparisons.view())
        return comparison->figureContent();

    const Experiment &used = m_playback.timeline().experiment();
    const bool hasRun = m_playback.hasRun();
    FigureContent content;
    content.title = figureTitle(experiment().design);
    content.grid = m_durability.shownGrid();
    if (content.grid)
        return content;

    if (hasRun)
        content = figureContentOf(*m_viewer.timelineView());
    if (content.run)
        content.run->baseline = m_playback.baseline();
    content.showsLayers = m_toggles.isOpen(PanelToggles::Storage);
    content.fileName = m_playback.fileName(m_session.file());
    content.showsHistogram = m_traffic.showsHistogram();
    // Leave out the outcomes if they belong to settings that were picked after this run.
    if (const KillPointResults results = m_outcomes.shown(); results.isWhole() && (!hasRun || m_outcomes.appliesTo(used))) {
        content.fates = {results};
        content.cases = results.cases;
        content.outcomes = results.outcomes;
    }
    return content;
}

QList<std::pair<QString, Sheet>> LabView::sheets() const
{
    if (const SideBySide *comparison = m_comparisons.view())
        return comparison->sheets();
    if (subject() == PageSubject::Grid)
        return {{tr("Compare the levels"), m_columns.trace->grid().sheet()}};

    QList<std::pair<QString, Sheet>> sheets;
    if (m_playback.timeline().experiment().isTraffic())
        sheets.append({tr("Scoreboard"), scoreboardSheet(m_traffic.scoreboard())});
    for (const Sheet &table : tableSheets(m_playback.moment()))
        sheets.append({table.name, table});
    const KillPointResults results = m_outcomes.shown();
    sheets.append({tr("Outcomes at each kill point"),
                   casesSheet(QStringLiteral("outcomes"), results.cases, results.outcomes, experiment().file)});
    return sheets;
}

} // namespace retrylab
