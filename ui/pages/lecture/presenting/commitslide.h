#pragma once

#include "session/commitsource.h"

#include <QWidget>

namespace retrylab {

class CommitPicture;

/// The picture of a commit on a slide, as large as the room allows.
class CommitSlide : public QWidget
{
public:
    explicit CommitSlide(const QString &workerProgram);

    /// The presenter can move the cut, until the slide is hidden.
    void setCut(const CommitCut &cut);

protected:
    void hideEvent(QHideEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void showCut();
    void fit();

    CommitSource m_source;
    CommitPicture *m_picture;
    std::optional<CommitCut> m_cut;
};

} // namespace retrylab
