#pragma once

#include "model/history/timeline.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace retrylab {

class TimelineView;
struct Enactment;

/// The trace of a run that a search has found, with the button that plays it in the Lab.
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

    QLabel *m_title, *m_placeholder;
    Timeline m_run;
    TimelineView *m_story;
    QPushButton *m_replay, *m_copy;
    std::optional<Experiment> m_shown;
};

} // namespace retrylab
