#pragma once

#include "export/lecture/manualactions.h"
#include "export/lecture/slide.h"
#include "pages/lab/presentation/comparisoncontroller.h"
#include "pages/lab/presentation/guaranteeprefetcher.h"
#include "pages/lab/presentation/stepanswer.h"

namespace retrylab {

class CaptionBar;
class CommitSlide;
class ExperimentModel;
class GuaranteePanel;
class PredictionController;
class RunList;
class ScenarioController;
class TextSlideView;
class TimelineView;

/// The lecture on the lab page: its list of steps, which of them is shown, the caption and the question. A presentation executes
/// a run again, live, or reveals it from its recording, as the step's options say. The widgets are created on first use.
class LectureController : public QObject
{
    Q_OBJECT
public:
    LectureController(const LabSession &session, ExperimentModel &experiment, PlaybackModel &playback,
                      PredictionController &predictions, ScenarioController &scenarios, LectureStage &stage,
                      TimelineView &timelineView);

    /// Appends the runs to the list, and shows the first of them.
    RunList &open(const QList<SavedRun> &runs);
    /// The run on the page, with its scenario and its selected request, or the comparison that replaces it.
    SavedRun shownRun() const;
    /// Appends it, to a new lecture if none is open. Returns false if there is no finished run.
    bool addShownRun();
    /// The same for a run of another page.
    void add(const SavedRun &step);
    /// Call when a presentation starts or ends. A presentation shows the current run from its start.
    void updatePresenting();
    /// Whether F5 should present instead of run: the page has an unchanged step, or is as a presentation left it. In the second
    /// case, the next presentation continues at this moment.
    bool prepareToPresent();

    /// Whether the run on the page belongs to the lecture.
    bool isInLecture() const;
    /// Null outside the lecture.
    const SavedRun *currentStep() const;
    bool showsText() const;
    /// Whether a presentation shows a step of the lecture, with no setting changed.
    bool isPresentingStep() const;
    /// Nothing unless a presented step has asked a question.
    std::optional<Prediction> stepPrediction() const;
    /// Call after going back. At the start of a presented step, or at its question, the step begins again from there.
    void repeatIfRewound();
    /// Starts the next run (1), or shows the end of the previous one (-1). Returns false if there is none.
    /// A step's selected request or comparison comes between its result and the next run.
    bool go(int by);
    /// Whether the user has left the lecture for another run and can return to it.
    bool canReturn() const;
    /// A presentation has left its step, or a changed setting is waiting to be run.
    bool isWhatIf() const;
    /// Nothing has happened yet. While a step is starting, the page still has the previous run.
    bool isAtStart() const;
    /// Shows the step as it was planned, at the moment at which the user left.
    void returnToLecture();

    /// The side-by-side view while it is shown, otherwise nullptr.
    SideBySide *comparison() const { return m_comparisons.view(); }
    void compareWithPrevious() { m_comparisons.compareWithPrevious(); }

Q_SIGNALS:
    /// A failure was clicked in the table of guarantees.
    void counterexampleChosen(const retrylab::Experiment &experiment);
    /// Adding a run has begun a lecture that has no file yet.
    void created(retrylab::RunList &list);
    /// Whether addShownRun() and compareWithPrevious() should be offered.
    void runActionsChanged(bool canAdd, bool canCompare);
    /// The side-by-side view was shown or hidden.
    void comparisonToggled();
    /// The user has clicked Back (-1) or Next (1).
    void moveWanted(int by);
    /// The presenter has acted on the live run for the first time, which makes it a what-if.
    void improvised();
    /// A what-if has reached its power cut, other than to show another outcome of it.
    void whatIfLostPower();
    void failed(const retrylab::Error &error);

private:
    /// Whether the live run is the current row of the list.
    enum class LiveRow { No, Starting, Yes };

    void openList();
    void close();
    void showRun(const SavedRun &run, bool fromStart);
    void hideAnswer();
    bool showKeptView();
    void leaveLecture();
    void readSlide();
    const Slide &slideOfRow(const SavedRun &row);
    void askIfDue();
    void followManualActions();
    QString whatIfText(const SavedRun &planned) const;
    Slide shownSlide();
    bool hasReachedConclusion() const;
    SlideOptions panelsFor(const Slide &slide) const;
    void showMoment();
    void showTextSlide(const Slide &slide);
    QWidget *pictureOf(const SavedRun &step);
    void showCaption(const Slide &slide);

    const LabSession &m_session;
    ExperimentModel &m_experiment;
    PlaybackModel &m_playback;
    PredictionController &m_predictions;
    ScenarioController &m_scenarios;
    LectureStage &m_stage;
    TimelineView &m_timelineView;
    ComparisonController m_comparisons;
    GuaranteePrefetcher m_prefetcher;
    StepAnswer m_answer;
    ManualActionLog m_manualLog;
    QStringList m_manualActions; ///< Of the live run, in a presentation.
    RunList *m_list = nullptr;
    CaptionBar *m_caption = nullptr;
    TextSlideView *m_textSlide = nullptr;
    GuaranteePanel *m_guaranteeTable = nullptr;
    CommitSlide *m_commitSlide = nullptr;
    std::optional<std::pair<QString, Slide>> m_slide; ///< A cache for the current row, with its language.
    qsizetype m_position = 1;                         ///< The last position in a run of the lecture.
    std::optional<qsizetype> m_returnTo;              ///< Where the next showRun() continues.
    bool m_hasAsked = false, m_hasLostPower = false;
    bool m_isEdited = false; ///< The user has changed a setting since the step was shown.
    bool m_wasPresenting = false;
    enum class Break { None, Taken, Ending } m_break = Break::None; ///< Between Esc and the next presentation.
    LiveRow m_liveRow = LiveRow::No;
    bool m_isOpen = false;
};

} // namespace retrylab
