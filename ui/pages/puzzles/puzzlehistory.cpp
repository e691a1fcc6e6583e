#include "pages/puzzles/puzzlehistory.h"

#include "views/timeline/timelineview.h"

#include <QSlider>

namespace retrylab {

PuzzleHistory::PuzzleHistory(const QString &name) : m_view(new TimelineView(this)), m_parts(new QSlider(Qt::Horizontal, this))
{
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    m_view->setObjectName(name);
    m_view->setFocusPolicy(Qt::NoFocus); // The board reports the same moves to a screen reader.
    m_view->setAttribute(Qt::WA_TransparentForMouseEvents);
    m_view->setAnimated(false);
    m_view->hide();
    m_parts->setFocusPolicy(Qt::NoFocus);
    m_parts->hide();
    connect(m_parts, &QSlider::valueChanged, m_view, &TimelineView::setPosition);
}

void PuzzleHistory::setRecording(const Recording &recording)
{
    m_timeline.start(recording.experiment);
    for (const Event &event : recording.events)
        m_timeline.append(event);
    m_view->setTimeline(&m_timeline);
    m_parts->setMaximum(int(recording.events.size()));
    m_parts->setValue(m_parts->maximum());
    m_view->setPosition(recording.events.size());
    arrange();
}

int PuzzleHistory::neededHeight() const
{
    return m_view->minimumSizeHint().height();
}

void PuzzleHistory::resizeEvent(QResizeEvent *)
{
    arrange();
    Q_EMIT resized();
}

void PuzzleHistory::arrange()
{
    const bool hasRoom = height() >= neededHeight();
    m_view->setGeometry(rect());
    m_view->setVisible(hasRoom);
    const bool isSplit = hasRoom && m_view->scene().pageCount > 1;
    m_parts->setVisible(isSplit);
    if (!isSplit)
        return m_parts->setValue(m_parts->maximum());
    m_view->resize(width(), height() - m_parts->sizeHint().height());
    m_parts->setGeometry(0, m_view->height(), width(), m_parts->sizeHint().height());
}

} // namespace retrylab
