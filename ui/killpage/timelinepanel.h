#pragma once

#include "history/moment.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace retrylab {

class ElidedLabel;
class DeliveryBar;
class RaceBar;
class RewindBar;
class TimelineView;

/// What happened: the timeline of a run, and the slider that goes back in it.
class TimelinePanel : public QWidget
{
    Q_OBJECT
public:
    explicit TimelinePanel(QWidget *parent = nullptr);

    TimelineView &timeline() { return *m_timeline; }
    RaceBar &race() { return *m_race; }
    DeliveryBar &messages() { return *m_messages; }
    void setTimeline(const Timeline &timeline);
    /// The timeline has grown.
    void grow(qsizetype count);
    void setPosition(qsizetype position, qsizetype count, const QString &what);
    /// isRecording: not of the live run, to which a button leads back.
    void setHeading(const QString &heading, bool isRecording);
    /// A lecture was left for the live run, and a button leads back to it.
    void setLeftLecture(bool left);

Q_SIGNALS:
    void positionPicked(qsizetype position);
    void liveWanted();
    void lectureWanted();
    /// From the moment that is shown.
    void resumeRequested();

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();

    QLabel *m_heading;
    ElidedLabel *m_what; ///< The event at the present position, in words.
    QPushButton *m_backToLive, *m_backToLecture;
    QPushButton *m_resume; ///< There is more than the present to go on from.
    RaceBar *m_race;
    DeliveryBar *m_messages;
    TimelineView *m_timeline;
    RewindBar *m_rewind;
};

} // namespace retrylab
