#pragma once

#include <QStyle>
#include <QStyleOptionToolButton>
#include <QStylePainter>
#include <QToolButton>

#include <algorithm>

namespace retrylab {

/// A button that takes its full width if there is room, and otherwise elides its text instead of widening the window.
class ElidedButton : public QToolButton
{
public:
    ElidedButton() { setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed); }

    /// Text up to this width, in line heights, is never elided.
    void setUnelidedWidth(int heights)
    {
        m_unelidedWidth = heights;
        updateGeometry();
    }

    /// Without a menu arrow, the text needs no padding.
    QSize sizeHint() const override
    {
        return QToolButton::sizeHint() - QSize(menu() ? 0 : 2 * fontMetrics().horizontalAdvance(u' '), 0);
    }

    QSize minimumSizeHint() const override
    {
        const QSize whole = sizeHint();
        return {std::min(whole.width(), m_unelidedWidth * fontMetrics().height()), whole.height()};
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QStylePainter painter(this);
        QStyleOptionToolButton option;
        initStyleOption(&option);
        const int needed = sizeHint().width();
        if (width() < needed)
            option.text = fontMetrics().elidedText(text(), Qt::ElideRight,
                                                   width() - needed + fontMetrics().horizontalAdvance(text()));
        painter.drawComplexControl(QStyle::CC_ToolButton, option);
    }

private:
    int m_unelidedWidth = 6;
};

} // namespace retrylab
