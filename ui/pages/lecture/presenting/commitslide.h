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

    /// Only a presenter can move the cut. Otherwise the picture is the one that is saved and exported.
    void setCut(const CommitCut &cut, bool isPresenting);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void showCut();
    void fit();

    CommitSource m_source;
    CommitPicture *m_picture;
    std::optional<CommitCut> m_cut;
    bool m_isPresenting = false;
};

} // namespace retrylab
