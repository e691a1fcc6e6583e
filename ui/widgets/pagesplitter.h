#pragma once

#include <QApplication>
#include <QEvent>
#include <QSplitter>

namespace retrylab {

/// Gives spare room to its main panel. When a large window has enlarged the page's text, all panels share it.
class PageSplitter : public QSplitter
{
public:
    using QSplitter::QSplitter;

    void setMainPanel(int index)
    {
        m_main = index;
        updateStretch();
    }

protected:
    void changeEvent(QEvent *event) override
    {
        if (event->type() == QEvent::FontChange)
            updateStretch();
        QSplitter::changeEvent(event);
    }

private:
    void updateStretch() { setStretchFactor(m_main, font().pointSizeF() > QApplication::font().pointSizeF() ? 0 : 1); }

    int m_main = -1;
};

} // namespace retrylab
