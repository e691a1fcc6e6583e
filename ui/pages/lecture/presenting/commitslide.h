#pragma once

#include "session/commitsource.h"

#include <QWidget>

class QLabel;

namespace retrylab {

class CommitPicture;

/// A commit that plays on a slide, as large as the room allows. Nothing moves or changes its size from frame to frame.
class CommitSlide : public QWidget
{
public:
    explicit CommitSlide(const QString &workerProgram);

    /// Shows the first frame, or the last one. The presenter can move the cut, until the next call.
    void start(const CommitCut &cut, bool isAtEnd);
    /// Returns false at either end.
    bool turnFrame(int by);
    bool isBeforeCut() const;

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void showCommit();
    void showFrame();
    bool fitsAt(int pixels);
    void fit();

    CommitSource m_source;
    CommitPicture *m_picture;
    QLabel *m_step; ///< In the place of the outcomes, until the power is cut.
    CommitCut m_cut;
    bool m_startsAtEnd = false;
};

} // namespace retrylab
