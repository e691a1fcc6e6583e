#pragma once

#include "views/durability/commitviewer.h"

namespace retrylab {

/// The whole picture of a commit, for a figure, a slide or a lesson: the steps on the left, and beside them the pages and the
/// outcomes. Where it is too narrow for that, the steps are above.
class CommitPicture : public QWidget
{
    Q_OBJECT
public:
    CommitPicture();

    CommitViewer &viewer() { return m_viewer; }
    const CommitViewer &viewer() const { return m_viewer; }
    /// Places the parts now, instead of with the next event.
    void arrange();

    int heightForWidth(int width) const override;
    QSize minimumSizeHint() const override;

protected:
    bool event(QEvent *event) override;

private:
    struct Places
    {
        QRect steps, tiles, outcomes;
    };
    Places placesFor(int width) const;
    int gap() const { return fontMetrics().height(); }

    CommitViewer m_viewer{true};
};

} // namespace retrylab
