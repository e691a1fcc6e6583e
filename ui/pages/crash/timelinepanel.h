#pragma once

#include "model/history/moment.h"

#include <QWidget>

class QLabel;
class QPushButton;
class QSlider;
class QToolButton;

namespace retrylab {

class DeliveryBar;
class PanelToggles;
class PlaybackModel;
class RaceBar;
class RunViewer;
class TimelineView;

/// The "What happened" panel: the trace of the run that is shown, and a slider for the playback position.
class TimelinePanel : public QWidget
{
    Q_OBJECT
public:
    TimelinePanel(PlaybackModel &playback, const PanelToggles &toggles, const RunViewer &viewer);

    TimelineView &timeline() { return *m_timeline; }
    /// The first appears for traffic, and the second for any run with a grid of requests.
    QPushButton &earlierRunsButton() const { return *m_earlier; }
    QPushButton &histogramButton() const { return *m_histogram; }
    RaceBar &race() { return *m_race; }
    DeliveryBar &messages() { return *m_messages; }
    /// `offersLiveRun` shows the button that returns to the live run.
    void setHeading(const QString &heading, bool offersLiveRun);
    /// Shows or hides the button that returns from the live run to the lecture.
    void setLeftLecture(bool left);
    /// The slider and the buttons, which a presented lecture hides.
    void setControlsShown(bool shown);
    /// A presented lecture has its own title and panel buttons.
    void setInLecture(bool inLecture);
    /// The actions that move through the run, for the menu.
    QList<QAction *> playbackActions() const { return {m_forward, m_replay}; }
    /// Shows the buttons that act on a finished run.
    void setRunActions(bool canAdd, bool canCompare);
    /// Otherwise the wrapped heading would make the preferred height the minimum.
    bool hasHeightForWidth() const override { return false; }

Q_SIGNALS:
    void addWanted();
    void comparisonWanted();
    void lectureWanted();
    /// The user wants to resume the run from the playback position.
    void resumeRequested();

protected:
    void changeEvent(QEvent *event) override;

private:
    void showPosition();
    void updateButtons();
    void retranslate();

    PlaybackModel &m_playback;
    QLabel *m_heading;
    QPushButton *m_backToLive, *m_backToLecture;
    QPushButton *m_resume, *m_add, *m_compare, *m_earlier, *m_histogram;
    RaceBar *m_race;
    DeliveryBar *m_messages;
    TimelineView *m_timeline;
    QSlider *m_rewind;
    QWidget *m_footer;
    QList<QToolButton *> m_toggles; ///< In the order of PanelToggles::Panel.
    QAction *m_forward, *m_replay;
    bool m_canAdd = false, m_canCompare = false;
    bool m_isInLecture = false;
};

} // namespace retrylab
