#pragma once

#include "widgets/theme.h"

#include <QFrame>
#include <QPainter>

namespace retrylab {

/// A tinted strip above a page. It paints itself, because a style sheet would keep the colours of the previous theme.
class Banner : public QFrame
{
public:
    using QFrame::QFrame;

protected:
    void setAlarming(bool alarming)
    {
        m_isAlarming = alarming;
        update();
    }

    void paintEvent(QPaintEvent *) override
    {
        const Colors &c = colorsOf(palette());
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(m_isAlarming ? c.bad : c.transaction);
        painter.setBrush(m_isAlarming ? c.badFill : c.transactionFill);
        painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), 4, 4);
    }

private:
    bool m_isAlarming = false;
};

} // namespace retrylab
