#pragma once

#include "session/commitsource.h"

#include <QWidget>

namespace retrylab {

class CommitPicture;

/// The picture of a commit on a slide, as large as the room allows. The presenter can move its cut.
class CommitSlide : public QWidget
{
public:
    explicit CommitSlide(const QString &workerProgram);

    void setCut(const CommitCut &cut);

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    void showCut();
    void fit();

    CommitSource m_source;
    CommitPicture *m_picture;
    std::optional<CommitCut> m_cut;
};

} // namespace retrylab
