#pragma once

#include "model/history/timeline.h"
#include "views/run/rundata.h"
#include "views/run/runslider.h"
#include "views/run/runtables.h"
#include "views/timeline/timelineview.h"

namespace retrylab {

/// Shows a run on any page: its trace, its slider and its tables, with one position and one selection. The page puts the parts
/// into its own layout, which then owns them.
class RunViewer : public QObject
{
    Q_OBJECT
public:
    /// `sliderName` is the slider's object name. Without it, there is no slider.
    explicit RunViewer(const char *sliderName = nullptr, RunTables::Arrangement arrangement = RunTables::Arrangement::Compact);

    TimelineView *timelineView() const { return m_timelineView; }
    RunSlider *slider() const { return m_slider; }
    RunTables *tables() const { return m_tables; }

    /// Each shows the end of the run. A recording without events shows the system and the design's empty tables.
    void showRecording(const Recording &recording);
    void showData(RunData run);
    /// Follows a timeline that the caller owns and may extend. The caller then sets the position.
    void follow(const Timeline &timeline);
    const Timeline &timeline() const { return *m_timeline; }

    /// Shows the state after this many events.
    void setPosition(qsizetype count);
    /// For a caller that already has that state.
    void setPosition(qsizetype count, const Moment &moment);
    qsizetype position() const { return m_position; }
    qsizetype eventCount() const { return m_data ? m_data->events.size() : m_timeline->events().size(); }

    /// Client -1 is none, and `tryNo` 0 is every attempt.
    void selectAttempt(int client, int tryNo);
    /// Among several operations: by its number in the assessment, or -1.
    void selectRequest(int request);

Q_SIGNALS:
    /// The user wants this position. The viewer moves there unless a receiver already has.
    void positionPicked(qsizetype count);
    void attemptSelected(int client, int tryNo);
    /// Among several operations, selecting a row of a table emits this instead of attemptSelected().
    void requestSelected(int request);

private:
    void moveCursor(qsizetype count);
    void pickPosition(qsizetype count);
    void takeRowSelection(const Origin &origin);
    int requestOf(const Origin &origin) const;

    Timeline m_recorded;
    const Timeline *m_timeline = &m_recorded;
    std::optional<RunData> m_data; ///< Shown instead of the timeline.
    qsizetype m_position = 0;
    int m_selectedRequest = -1;
    TimelineView *m_timelineView;
    RunSlider *m_slider = nullptr;
    RunTables *m_tables;
};

} // namespace retrylab
