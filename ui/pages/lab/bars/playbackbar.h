#pragma once

#include <QWidget>

class QAbstractButton;
class QBoxLayout;
class QSlider;

namespace retrylab {

class PlaybackModel;

/// The controls below the trace: the playback position, what can be done there, and room for the window's run controls.
class PlaybackBar : public QWidget
{
    Q_OBJECT

public:
    /// Takes ownership of the slider.
    PlaybackBar(PlaybackModel &playback, QSlider *slider);

    QBoxLayout &runControlsPlace() const;
    /// The actions that move through the run, for the menu.
    QList<QAction *> playbackActions() const { return {m_forward, m_replay}; }
    /// The slider and "Resume from here", which a presented lecture hides.
    void setControlsShown(bool shown);

Q_SIGNALS:
    /// The user wants to resume the run from the playback position.
    void resumeRequested();

protected:
    void changeEvent(QEvent *event) override;

private:
    void showPosition();
    void retranslate();

    PlaybackModel &m_playback;
    QAbstractButton *m_backToLive, *m_toResult, *m_resume;
    QSlider *m_slider;
    QWidget *m_controls;
    QAction *m_forward, *m_replay;
};

} // namespace retrylab
