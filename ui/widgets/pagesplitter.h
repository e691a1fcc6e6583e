#pragma once

#include <QApplication>
#include <QEvent>
#include <QSplitter>

namespace retrylab {

/// Gives spare room to its main panel. When a large window has enlarged the page's text, or the user has dragged a
/// divider, the panels keep their proportions instead.
class PageSplitter : public QSplitter
{
public:
    explicit PageSplitter(Qt::Orientation orientation) : QSplitter(orientation)
    {
        connect(this, &QSplitter::splitterMoved, this, [this] {
            m_wasDragged = true;
            updateStretch();
        });
    }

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
    void updateStretch()
    {
        const bool isZoomed = font().pointSizeF() > QApplication::font().pointSizeF();
        setStretchFactor(m_main, isZoomed || m_wasDragged ? 0 : 1);
    }

    int m_main = -1;
    bool m_wasDragged = false;
};

} // namespace retrylab
