#pragma once

#include "model/history/timeline.h"
#include "pages/lab/state/pagesubject.h"

#include <QObject>
#include <QTimer>

#include <functional>

namespace retrylab {

class LabDriver;

/// The subject of the lab page, the run that it shows, and the position in that run. Panels subscribe to the signals; there are
/// no widgets here.
///
/// The position is a number of events. While it is at the end of the run, it follows new events.
class PlaybackModel : public QObject
{
    Q_OBJECT
public:
    enum class Source {
        Live,  ///< The session's current run.
        Saved, ///< A run from a file, which a lecture reveals step by step.
    };

    /// `live` must outlive the model. Report its changes with liveRestarted() and sync().
    explicit PlaybackModel(const Timeline &live, QObject *parent = nullptr);

    PageSubject subject() const;
    Source source() const { return m_source; }
    bool isLive() const { return m_source == Source::Live; }
    const Timeline &live() const { return m_live; }
    /// The run that is shown, without its unrevealed events.
    const Timeline &timeline() const { return isLive() ? m_live : m_recorded; }
    /// The run that is shown, including its unrevealed events. `file` is the lab file; a saved run keeps its own.
    Recording recording(const QString &file) const;
    /// The earlier run beside the one that is shown.
    Baseline baseline() const;
    /// `isPair` tells whether it is still comparable with the live run.
    void setLiveBaseline(const Baseline &baseline, std::function<bool()> isPair);
    /// While the live run is a step of a lecture, it has the baseline of that step instead.
    void setStepBaseline(const std::optional<Baseline> &baseline) { m_stepBaseline = baseline; }
    /// The user's choice for the run that is shown.
    void chooseBaseline(const Baseline &baseline);
    /// The name of the database file of the run that is shown, given the path of the lab file. Empty for a temporary file.
    QString fileName(const QString &labFile) const;

    qsizetype position() const { return m_position; }
    bool isAtEnd() const { return m_isAtEnd; }
    /// False for a lab file that has only been opened, which takes two events.
    bool hasHistory() const { return isOfRun() || timeline().events().size() > 2; }
    /// The state at the current position.
    Moment moment() const { return timeline().at(m_position); }
    /// The event just before the position; nullptr at the start.
    const Event *lastEvent() const;
    /// False before the first timeline, and if the timeline only records that a file was opened or reset.
    bool isOfRun() const { return timeline().experiment().clients > 0 && !timeline().experiment().design.steps.isEmpty(); }
    /// The same, and false until the run's first event. It does not depend on the position.
    bool hasRun() const { return isOfRun() && !timeline().events().isEmpty(); }

    /// Whether a run has ended, and the position is at that end.
    bool showsEnd() const { return hasRun() && timeline().latest().hasEnded() && m_isAtEnd && !hasUnrevealed(); }

    /// Each of these switches the source and moves to its end.
    void showLive();
    /// With `fromStart`, only the first `revealed` events are shown, and reveal() adds the others.
    void showSaved(const Recording &recording, bool fromStart, qsizetype revealed = 1);

    bool hasUnrevealed() const { return !m_unrevealed.isEmpty(); }
    /// Appends unrevealed events until `isDone`, which is called after each one, returns true. Requires hasUnrevealed().
    void reveal(const std::function<bool()> &isDone);

    /// Clamps the position to the timeline. A new position makes the run the subject. Always emits momentChanged().
    void seek(qsizetype position);
    /// Moves to the next (1) or the previous (-1) of the positions that `stops` returns in ascending order, or else to the end or
    /// the start. Without any stops, it moves by one event.
    void step(int by);
    void setStops(std::function<QList<qsizetype>()> stops) { m_stops = std::move(stops); }
    /// Makes the panels redraw the current moment.
    void refresh() { moveTo(m_position); }
    /// Call when the live timeline has started a new run.
    void liveRestarted();
    /// Call when the live timeline has new events.
    void sync();

    /// In a race, the client whose attempt the user has selected, or -1. Another timeline clears it.
    void selectClient(int client);
    /// Among many requests, the user selects one instead: its number in the assessment, or -1.
    int selectedRequest() const { return m_selectedRequest; }
    void selectRequest(int request);
    /// The worker that serves the selected client, else that of lastEvent() or, while rewinding, of its client. -1 if there
    /// is none. `now` is moment().
    int activeWorker(const Moment &now) const;
    /// The position just after the last kill, preferring one that hit the selected client or request; 0 if there was none.
    qsizetype crashPosition() const;
    /// Plays the last few events up to the crash. Seeking elsewhere stops it.
    void replayCrash();

    /// Makes the grid the subject, or returns to the previous one.
    void setGridShown(bool shown);

    bool isPresenting() const { return m_isPresenting; }
    void setPresenting(bool presenting);
    /// Null unless a lecture is being presented.
    LabDriver *driver() const { return m_driver; }
    void setDriver(LabDriver *driver) { m_driver = driver; }

Q_SIGNALS:
    /// Emitted by every showLive() before anything changes, even if the source is already live.
    void aboutToShowLive();
    /// timeline() is a different run. Indices into the old one are invalid. eventsAdded() follows.
    void timelineReplaced();
    /// The shown or the live timeline may have new events. momentChanged() follows.
    void eventsAdded();
    /// subject() has changed. momentChanged() follows.
    void subjectChanged(retrylab::PageSubject subject);
    void requestSelected(int request);
    void momentChanged(const retrylab::Moment &moment, int activeWorker);

private:
    void load(Source source, const Recording &recording, qsizetype revealed);
    void announceTimeline();
    void moveTo(qsizetype position);
    void advanceReplay();

    const Timeline &m_live;
    Source m_source = Source::Live;
    Timeline m_recorded; ///< Shown unless the source is live.
    QString m_recordedFile;
    Baseline m_recordedBaseline, m_liveBaseline;
    std::function<bool()> m_isPair; ///< Null if the user has chosen m_liveBaseline.
    std::optional<Baseline> m_stepBaseline;
    QList<Event> m_unrevealed;
    std::function<QList<qsizetype>()> m_stops;
    qsizetype m_position = 0;
    bool m_isAtEnd = true;
    bool m_showsGrid = false;
    PageSubject m_announcedSubject = PageSubject::LiveRun;
    bool m_isPresenting = false;
    LabDriver *m_driver = nullptr;
    QTimer m_replay{this};
    int m_selectedClient = -1;
    int m_selectedRequest = -1;
    qsizetype m_replayPosition = 0; ///< Where the crash replay last moved to.
};

} // namespace retrylab
