#pragma once

#include <QFont>

#include <algorithm>

namespace retrylab {

/// Works with both pixel and point sizes.
inline QFont scaledFont(const QFont &font, qreal scale)
{
    QFont scaled = font;
    if (font.pixelSize() > 0)
        scaled.setPixelSize(std::max(6, qRound(font.pixelSize() * scale)));
    else
        scaled.setPointSizeF(std::max(5.0, font.pointSizeF() * scale));
    return scaled;
}

} // namespace retrylab
