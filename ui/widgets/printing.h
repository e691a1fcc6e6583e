#pragma once

#include <QVariant>
#include <QWidget>

namespace retrylab {

/// A widget on screen that is drawn into a figure leaves out its focus ring and whatever only invites a click.
inline bool isBeingPrinted(const QWidget &widget)
{
    return widget.property("isBeingPrinted").toBool();
}

inline void setBeingPrinted(QWidget &widget, bool printed)
{
    widget.setProperty("isBeingPrinted", printed);
}

} // namespace retrylab
