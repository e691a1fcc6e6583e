#pragma once

#include "model/experiment/experiment.h"

#include <QWidget>

class QLabel;
class QPushButton;
class QScrollArea;

namespace retrylab {

class InterleavingView;
struct Enactment;

/// One run told step by step, with the button that replays it in the lab and, if it followed a schedule, the text of that:
/// beside a list of what a search has found.
class StoryPanel : public QWidget
{
    Q_OBJECT
public:
    explicit StoryPanel(QWidget *parent = nullptr);

    /// Nullptr: none is chosen.
    void show(const Enactment *story);
    /// What stands there while there is none.
    void setPlaceholder(const QString &text);

Q_SIGNALS:
    void replayRequested();

protected:
    void changeEvent(QEvent *event) override;

private:
    void retranslate();

    QLabel *m_title, *m_legend, *m_schedule;
    InterleavingView *m_story;
    QScrollArea *m_scroll;
    QPushButton *m_replay, *m_copy;
    std::optional<Experiment> m_shown;
};

} // namespace retrylab
