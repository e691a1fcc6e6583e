#pragma once

#include <QWidget>

#include <algorithm>

namespace retrylab {

/// The font size that the back of a lecture hall can read: 24 pixels in a window of 1280x720, and in proportion in others.
inline int audiencePixels(const QWidget &window)
{
    return std::max(10, std::min(window.width() * 24 / 1280, window.height() * 24 / 720));
}

} // namespace retrylab
