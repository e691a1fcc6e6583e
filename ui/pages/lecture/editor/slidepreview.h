#pragma once

#include "export/runfile/runfile.h"
#include "widgets/theme.h"

#include <QImage>
#include <QTimer>
#include <QWidget>

#include <functional>

namespace retrylab {

/// One side of a slide, as a PDF has it.
struct SlideSide
{
    SavedRun slide;
    int row = 0, count = 1; ///< Its place in the lecture.
    bool isAnswer = false;  ///< A text slide has only one side.
};

/// Shows a slide as it is exported, as large as the room allows. It draws only when the user has paused.
class SlidePreview : public QWidget
{
    Q_OBJECT
public:
    static constexpr QSize pageSize{1280, 720};
    using Painting = std::function<void(QPainter &)>;
    /// Returns one page, or several for a long trace.
    using Renderer = std::function<QList<Painting>(const SlideSide &, Scheme)>;

    explicit SlidePreview(Renderer renderer);

    /// With nothing, the page is blank.
    void setSide(const std::optional<SlideSide> &side);
    bool isUpToDate() const { return !m_delay.isActive(); }
    int pageCount() const { return int(m_pages.size()); }
    int page() const { return m_page; }
    void setPage(int page);
    /// The current page at 1920x1080. Null without a slide.
    QImage fullPicture() const;

    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override { return width * pageSize.height() / pageSize.width(); }
    QSize minimumSizeHint() const override { return pageSize / 8; }

Q_SIGNALS:
    /// page() and pageCount() may have changed.
    void pageShown();

protected:
    void paintEvent(QPaintEvent *event) override;
    void changeEvent(QEvent *event) override;
    void showEvent(QShowEvent *event) override;

private:
    void layOutPages();

    Renderer m_renderer;
    std::optional<SlideSide> m_side;
    QList<Painting> m_pages;
    QImage m_image; ///< Of the current page. Null if that has to be painted again.
    int m_page = 0;
    QTimer m_delay{this};
};

} // namespace retrylab
