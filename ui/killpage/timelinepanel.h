#pragma once

#include "history/moment.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace retrylab {

class ElidedLabel;
class DeliveryBar;
class PlaybackModel;
class RaceBar;
class RewindBar;
class TimelineView;

/// The "What happened" panel: the timeline of the run that is shown, and a slider for the playback position.
class TimelinePanel : public QWidget
{
    Q_OBJECT
public:
    explicit TimelinePanel(PlaybackModel &playback, QWidget *parent = nullptr);

    TimelineView &timeline() { return *m_timeline; }
    RaceBar &race() { return *m_race; }
    DeliveryBar &messages() { return *m_messages; }
    /// `offersLiveRun` shows the button that returns to the live run.
    void setHeading(const QString &heading, bool offersLiveRun);
    /// Shows or hides the button that returns from the live run to the lecture.
    void setLeftLecture(bool left);
    void setSliderShown(bool shown);
    /// Shows the buttons that act on a finished run.
    void setRunActions(bool canAdd, bool canCompare);

Q_SIGNALS:
    void addWanted();
    void comparisonWanted();
    void lectureWanted();
    /// The user wants to resume the run from the playback position.
    void resumeRequested();

protected:
    void changeEvent(QEvent *event) override;

private:
    void showPosition(const Moment &moment);
    void retranslate();

    PlaybackModel &m_playback;
    QLabel *m_heading;
    ElidedLabel *m_what; ///< Describes the last event.
    QPushButton *m_backToLive, *m_backToLecture;
    QPushButton *m_resume, *m_add, *m_compare;
    RaceBar *m_race;
    DeliveryBar *m_messages;
    TimelineView *m_timeline;
    RewindBar *m_rewind;
};

} // namespace retrylab
