#pragma once

#include "pages/lab/labview.h"

namespace retrylab {

class Presentation;

/// Presents the slide of a page in the Lab for as long as it exists, and then leaves the Lab's settings as they were. W shows the
/// page's own settings below the slide, and the slide follows them.
class PageSlide : public QObject
{
public:
    /// The Lab must be in its projector mode. The settings are added to the layout of `host`.
    PageSlide(PageView &page, LabView &lab, Presentation &presentation, QWidget &host);
    ~PageSlide() override;

    const PageView &page() const { return m_page; }

private:
    void showSlide();
    void toggleSettings();

    PageView &m_page;
    LabView::Parts m_lab;
    Presentation &m_presentation;
    std::unique_ptr<QWidget> m_settings;
    std::optional<std::pair<Experiment, QString>> m_earlierLoan; ///< What the Lab had borrowed, and from where.
    bool m_hasLentSettings = false;
};

} // namespace retrylab
