#pragma once

#include <QLayout>
#include <QWidget>

namespace retrylab {

/// Sets the tab order to the layout's reading order, whatever the order of creation. It starts after `after`. Returns the last
/// widget.
inline QWidget *tabThrough(const QLayout &layout, QWidget *after = nullptr)
{
    for (int i = 0; i < layout.count(); ++i) {
        QLayoutItem *item = layout.itemAt(i);
        QWidget *widget = item->widget();
        if (widget && widget->focusPolicy() != Qt::NoFocus) { // Tab also continues from a text that was clicked.
            if (after)
                QWidget::setTabOrder(after, widget);
            after = widget;
        }
        if (const QLayout *inner = widget ? widget->layout() : item->layout())
            after = tabThrough(*inner, after);
    }
    return after;
}

} // namespace retrylab
