#pragma once

#include <QObject>
#include <QTimer>

namespace retrylab {

class ComparisonController;
class HeadlineBar;
class LabSession;
class PlaybackModel;
class PredictionController;
class SettingsTracker;

/// Moves through a live run, a saved run or a comparison. Each function returns false if there is nowhere to go.
class Presenter : public QObject
{
    Q_OBJECT
public:
    Presenter(LabSession &session, PlaybackModel &playback, PredictionController &predictions,
              const ComparisonController &comparisons, const SettingsTracker &tracker, HeadlineBar &headline);

    /// By one key moment, as a remote control does; see keyMomentsOf(). A live run plays on until it gets there.
    /// If the user has changed a setting, next() starts a run with it instead. Within a lecture, such a what-if plays to its end.
    bool next();
    bool previous();
    /// By one row of the trace, without running anything.
    bool stepForward();
    bool stepBack();

    /// Lets a live run that has become a what-if play to its end.
    void finishWhatIf();

    /// Call when a scenario's run is paused at its start.
    void noteScenarioReady(bool isAsking);
    /// Without animations, a run hurries to the next key moment.
    void setAnimated(bool animated) { m_isAnimated = animated; }

Q_SIGNALS:
    /// The live run should continue at the user's speed.
    void continueWanted();
    /// The current settings should be run, paused at the start.
    void whatIfWanted();

private:
    QList<qsizetype> driverStops() const;
    bool liftCover() const;
    QList<qsizetype> keyMoments() const;
    void revealNext();
    void revealFrame();
    void playToNext();
    int paceFor(bool isWatched) const;
    bool isInWhatIf() const;

    LabSession &m_session;
    PlaybackModel &m_playback;
    PredictionController &m_predictions;
    const ComparisonController &m_comparisons;
    const SettingsTracker &m_tracker;
    HeadlineBar &m_headline;
    QTimer m_frames{this};       ///< Plays recorded traffic.
    qsizetype m_frameTarget = 0; ///< The key moment at which that stops.
    qsizetype m_frameEvents = 1;
    bool m_isAnimated = true;
    bool m_playsWhenReady = false; ///< next() has started a what-if.
    bool m_drivesLiveRun = false;  ///< After a prediction, the run goes only as far as the next key moment.
};

} // namespace retrylab
