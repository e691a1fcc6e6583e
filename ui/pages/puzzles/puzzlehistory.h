#pragma once

#include "model/history/timeline.h"

#include <QWidget>

class QSlider;

namespace retrylab {

class TimelineView;

/// The diagram of a puzzle's moves so far. It takes only spare room, and stays empty if that is too little.
class PuzzleHistory : public QWidget
{
    Q_OBJECT
public:
    /// `name` is the diagram's object name.
    explicit PuzzleHistory(const QString &name);

    void setRecording(const Recording &recording);
    int neededHeight() const;

Q_SIGNALS:
    void resized();

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void arrange();

    Timeline m_timeline;
    TimelineView *m_view;
    QSlider *m_parts; ///< Shown if the diagram is split into parts.
};

} // namespace retrylab
