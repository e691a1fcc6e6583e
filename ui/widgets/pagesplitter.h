#pragma once

#include "widgets/theme.h"

#include <QApplication>
#include <QEvent>
#include <QPainter>
#include <QSplitter>

namespace retrylab {

/// Two columns with a line between them. It gives spare room to its main panel. When a large window has enlarged the page's text,
/// or the user has dragged a divider, the panels keep their proportions instead.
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
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        painter.fillRect(rect(), colorsOf(palette()).base);
        if (handle(1)->isVisible())
            painter.fillRect(handle(1)->x(), 0, 1, height(), colorsOf(palette()).line);
    }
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
