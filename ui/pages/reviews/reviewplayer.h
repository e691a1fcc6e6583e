#pragma once

#include "views/run/runviewer.h"

class QLabel;

namespace retrylab {

/// Plays a run once, row by row, and then explains its result. Picking a position stops it.
class ReviewPlayer : public QWidget
{
    Q_OBJECT
public:
    ReviewPlayer();

    void play(const Recording &run);
    void setCaption(const QString &text, const QString &toolTip);
    void setShowsTables(bool shows) { m_viewer.tables()->setVisible(shows); }

Q_SIGNALS:
    /// `worker` caused the latest event, or is -1.
    void moved(const retrylab::Moment &moment, int worker);

protected:
    void changeEvent(QEvent *event) override;
    void hideEvent(QHideEvent *event) override;

private:
    void advance();
    void moveTo(qsizetype position);

    RunViewer m_viewer{"reviewRewind"};
    QLabel *m_caption;
    QTimer m_timer;
};

} // namespace retrylab
