#pragma once

#include "presentation/comparisoncontroller.h"
#include "lecture/slide.h"

namespace retrylab {

class CaptionBar;
class ExperimentModel;
class RunList;
class ScenarioController;

/// The lecture on the lab page: its list of runs, which of them is shown, and the caption. A presentation executes a scenario's
/// run again, live, and reveals any other run from its recording. The widgets are created on first use.
class LectureController : public QObject
{
    Q_OBJECT
public:
    LectureController(const LabSession &session, ExperimentModel &experiment, PlaybackModel &playback,
                      ScenarioController &scenarios, LectureStage &stage);

    /// Appends the runs to the list, and shows the first of them.
    RunList &open(const QList<SavedRun> &runs);
    /// The run on the page, with its scenario if it has one.
    SavedRun shownRun() const;
    /// Appends it, to a new lecture if none is open. Returns false if there is no finished run.
    bool addShownRun();
    /// Call when a presentation starts or ends. A presentation shows the current run from its start.
    void updatePresenting();

    /// Whether the run on the page belongs to the lecture.
    bool isInLecture() const;
    /// Starts the next run (1), or shows the end of the previous one (-1). Returns false if there is none.
    bool go(int by);
    /// Whether the user has left the lecture for another run and can return to it.
    bool canReturn() const;
    void returnToLecture();

    /// The side-by-side view while it is shown, otherwise nullptr.
    SideBySide *comparison() const { return m_comparisons.view(); }
    void compareWithPrevious() { m_comparisons.compareWithPrevious(); }

Q_SIGNALS:
    /// addShownRun() has begun a lecture that has no file yet.
    void created(retrylab::RunList &list);
    /// Whether addShownRun() and compareWithPrevious() should be offered.
    void runActionsChanged(bool canAdd, bool canCompare);
    /// The side-by-side view was shown or hidden.
    void comparisonToggled();
    /// The user has clicked Back (-1) or Next (1).
    void moveWanted(int by);
    void failed(const retrylab::Error &error);

private:
    /// Whether the live run is the current row of the list.
    enum class LiveRow { No, Starting, Yes };

    void openList();
    void close();
    void showRun(const SavedRun &run, bool fromStart);
    void leaveLecture();
    void readSlide();
    void showMoment();

    const LabSession &m_session;
    ExperimentModel &m_experiment;
    PlaybackModel &m_playback;
    ScenarioController &m_scenarios;
    LectureStage &m_stage;
    ComparisonController m_comparisons;
    RunList *m_list = nullptr;
    CaptionBar *m_caption = nullptr;
    std::optional<std::pair<QString, Slide>> m_slide; ///< A cache for the current row, with its language.
    LiveRow m_liveRow = LiveRow::No;
    bool m_isOpen = false;
};

} // namespace retrylab
