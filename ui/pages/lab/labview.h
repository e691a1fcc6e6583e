#pragma once

#include "advice/labreport.h"
#include "pages/lab/durabilitycontroller.h"
#include "pages/lab/lablayout.h"
#include "pages/lab/manualcontroller.h"
#include "pages/lab/paneltoggles.h"
#include "pages/lab/comparisoncontroller.h"
#include "pages/lab/presenter.h"
#include "pages/lab/presentation/rehearsal.h"
#include "pages/lab/presentation/scenariocontroller.h"
#include "pages/lab/state/experimentmodel.h"
#include "pages/lab/state/killpointoutcomes.h"
#include "pages/lab/state/playbackmodel.h"
#include "pages/lab/state/predictioncontroller.h"
#include "pages/lab/state/settingstracker.h"
#include "pages/lab/trafficcontroller.h"
#include "session/fixsource.h"
#include "session/labsession.h"
#include "session/pageview.h"
#include "views/run/runviewer.h"

namespace retrylab {

class LabTools;
class SavedRunBar;

/// The page "Lab". It connects three columns to the objects that hold the page's state, and has none of its own:
///
///   SetupColumn           clients, design, kill point, level and Run
///   TraceColumn           the headline, the trace and its tabs
///   TableColumn           the tables
///
///   ExperimentModel       the settings for the next run
///   PlaybackModel         the subject of the page, the run that is shown, and the position in it
///   RunViewer             its trace, slider and tables
///   SettingsTracker       whether the settings still match that run
///   PredictionController  the question about a run, and the answer
///   KillPointOutcomes     the outcome at each kill point
///   DurabilityController  the storage layers, power-cut outcomes and synchronous levels
///   TrafficController     the earlier traffic runs, and restarting traffic with new settings
///   ManualController      the actions on the diagram, and resuming
///   ScenarioController    the chosen example
///   ComparisonController  two runs side by side
///   Presenter             moving through a run
///   FixSource             the background runs that try fixes
///   PanelToggles          which optional panels are open
///   LabLayout             where the columns are
///
/// A panel subscribes to ExperimentModel::changed() or PlaybackModel::momentChanged(). A control changes the settings with
/// ExperimentModel::edit(). What the page says comes from reportOf(), which refresh() calls whenever any of its inputs changes.
class LabView : public PageView
{
    Q_OBJECT

public:
    explicit LabView(LabSession &session, QWidget *parent = nullptr);

    ExperimentModel &settings() { return m_settings; }
    const Experiment &experiment() const { return m_settings.current(); }
    void setExperiment(const Experiment &experiment) { m_settings.set(experiment); }
    /// Shows the live run, then calls ExperimentModel::borrow().
    void borrow(const Experiment &experiment, const ExperimentModel::Origin &origin);
    /// Why the experiment cannot be run. Empty if it can.
    QString problem() const;
    /// Starts the current settings as the live run. Returns false if it waits for a prediction first.
    bool startRun(int pace);
    /// Runs a failure that a search has found. One click returns to the current settings.
    void playCounterexample(const Experiment &experiment);

    /// Shows the live run and follows its newest event.
    void showLive() { m_playback.showLive(); }
    PageSubject subject() const { return showsTwoRuns() ? PageSubject::Recording : m_playback.subject(); }
    bool isServerCovered() const { return m_toggles.isOpen(PanelToggles::Cover); }
    bool showsTwoRuns() const { return m_comparisons.view() != nullptr; }
    /// A background run has yet to deliver an outcome, a guarantee or a fix.
    bool awaitsResults() const;
    bool isTryingFixes() const { return m_fixes.isSearching(); }
    const LabReport &report() const { return m_report; }
    const KillPointOutcomes &outcomes() const { return m_outcomes; }
    const DurabilityController &durability() const { return m_durability; }
    const PlaybackModel &playback() const { return m_playback; }
    PredictionController &predictions() { return m_predictions; }
    Presenter &presenter() { return m_presenter; }
    ComparisonController &comparisons() { return m_comparisons; }

    /// Shows the end of the run with its settings, and its comparison or selected request.
    void showSavedRun(const SavedRun &run);
    /// Created on first use.
    SavedRunBar &savedRuns();
    bool showsSavedRun() const;
    /// The run on the page, with its example and its selected request, or the comparison that replaces it. Nothing unless it has
    /// ended.
    std::optional<SavedRun> asSlide() const override;
    bool hasFinishedRun() const;
    bool hasUntriedSettings() const { return m_tracker.hasUntriedEdit(); }
    /// Gives back any borrowed settings, and shows the live run.
    void restoreOwnSettings();
    /// See LabLayout::addBar().
    void addBar(QWidget *bar) { m_layout.addBar(bar); }

    /// What a LabDriver works with.
    struct Parts
    {
        const LabSession &session;
        ExperimentModel &settings;
        const SettingsTracker &tracker;
        PlaybackModel &playback;
        PredictionController &predictions;
        ScenarioController &scenarios;
        ComparisonController &comparisons;
        Presenter &presenter;
        PanelToggles &toggles;
        LabLayout &layout;
        TimelineView &timeline;
    };
    Parts parts();
    /// These two go to the driver, or else to the presenter. See LabDriver.
    bool turnPage(int by);
    bool stepRow(int by);

    /// Whether a run pauses after a crash and asks for a prediction.
    void setAsks(bool asks);
    void setPresenting(bool presenting);
    /// Whether messages and rows move with short transitions.
    void setAnimated(bool animated);
    void setRunAction(QAction *run);
    QAction *panelAction(PanelToggles::Panel panel) const { return m_toggles.action(panel); }
    /// For the Run menu.
    QList<QAction *> runActions() const;

    QByteArray saveLayout() const { return m_layout.save(); }
    void restoreLayout(const QByteArray &state) { m_layout.restore(state); }

    ToolbarPlace toolbarPlace() const override;
    QBoxLayout *runControlsPlace() const override;
    QWidget *tools() const override;
    QList<Recording> runs() const override;
    FigureContent figureContent() const override;
    QList<std::pair<QString, Sheet>> sheets() const override;

Q_SIGNALS:
    void subjectChanged();
    void lessonsWanted();
    /// Asks for the table of all designs, starting with a recommendation.
    void adviceWanted();
    void suppliedLectureWanted();
    /// Asks to edit the runs of savedRuns() as a lecture.
    void savedRunsEditWanted();
    /// Asks the window to end the presentation.
    void exitWanted();
    /// Asks the window to run the current settings at its speed.
    void runWanted();
    /// The question after a crash is closed, so the live run may continue.
    void continueWanted();

protected:
    void changeEvent(QEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void connectSetup();
    void connectTrace();
    void connectSession();
    void connectPresenting();
    void updateSubject();
    void connectReport();

    // labviewreport.cpp
    LabState currentState() const;
    void refresh();
    void showHeadline();
    void showGuarantees();
    void showAccount();
    void showExample();
    void offerRunActions();
    void takeSuggestion();

    LabSession &m_session;
    ExperimentModel m_settings;
    PlaybackModel m_playback;
    RunViewer m_viewer{"rewind", RunTables::Arrangement::Column};
    SettingsTracker m_tracker;
    PredictionController m_predictions;
    KillPointOutcomes m_outcomes;
    PanelToggles m_toggles;
    LabLayout::Columns m_columns;
    LabTools *m_tools;
    LabLayout m_layout;
    DurabilityController m_durability;
    TrafficController m_traffic;
    ScenarioController m_scenarios;
    ComparisonController m_comparisons;
    ManualController m_manual;
    Presenter m_presenter;
    Rehearsal m_rehearsal;
    FixSource m_fixes;
    SavedRunBar *m_savedRuns = nullptr;
    LabReport m_report;
    bool m_isAnimated = false;
    bool m_isRefreshing = false, m_needsRefresh = false;
    bool m_hasOnlyStepped = false; ///< See LabState.
    bool m_hasOpenedTrace = false; ///< For the presenter's account, in place of the cells of traffic.
};

} // namespace retrylab
