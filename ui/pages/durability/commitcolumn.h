#pragma once

#include "storage/labfile/settings.h"

#include <QTimer>
#include <QWidget>

class QLabel;
class QPushButton;
class QScrollArea;
class QToolButton;

namespace retrylab {

class CommitViewer;
class FileSettingsField;

/// The left column of the Durability page: the journal mode, the level, the steps of the commit, and the button that plays them.
class CommitColumn : public QWidget
{
    Q_OBJECT
public:
    /// The viewer must outlive it.
    explicit CommitColumn(CommitViewer &viewer);

    /// Emits nothing.
    void setSettings(const FileSettings &settings);
    /// Whether TRUNCATE and PERSIST are offered too.
    void setOffersAllModes(bool offers);
    /// Plays the commit up to its power cut, or pauses it.
    void togglePlaying();
    bool isPlaying() const { return m_player.isActive(); }
    void stopPlaying();

    /// Otherwise wrapped text would make the preferred height the minimum.
    bool hasHeightForWidth() const override { return false; }
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

Q_SIGNALS:
    void settingsPicked(const retrylab::FileSettings &settings);

protected:
    void changeEvent(QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void revealCut();
    void showPlayState();
    void retranslate();

    CommitViewer &m_viewer;
    QLabel *m_stepsTitle, *m_walNote;
    FileSettingsField *m_settings;
    QScrollArea *m_scroll;
    QToolButton *m_operations;
    QPushButton *m_play;
    QTimer m_player;
    bool m_isExtra = false;
};

} // namespace retrylab
