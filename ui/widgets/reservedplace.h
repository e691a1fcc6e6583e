#pragma once

#include <QWidget>

namespace retrylab {

/// Keeps the widget's place in its layout while it is hidden, so that its neighbours do not move.
inline void reservePlace(QWidget &widget, bool reserves = true)
{
    QSizePolicy policy = widget.sizePolicy();
    policy.setRetainSizeWhenHidden(reserves);
    widget.setSizePolicy(policy);
}

} // namespace retrylab
