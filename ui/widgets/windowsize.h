#pragma once

#include <QScreen>
#include <QWidget>

namespace retrylab {

/// Gives a window its initial size, leaving room on a small screen for its frame and title bar.
inline void resizeWithinScreen(QWidget &window, QSize wanted)
{
    constexpr QSize frame(8, 32);
    window.resize(wanted.boundedTo(window.screen()->availableSize() - frame));
}

} // namespace retrylab
