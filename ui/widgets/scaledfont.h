#pragma once

#include <QFont>
#include <QFontMetricsF>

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

/// The largest font in which the text fits on one line, shrinking by at most a third.
inline QFont fittingFont(const QFont &font, const QString &text, qreal room)
{
    QFont fitting = font;
    for (qreal scale = 0.95; scale > 0.65 && QFontMetricsF(fitting).horizontalAdvance(text) > room; scale -= 0.05)
        fitting = scaledFont(font, scale);
    return fitting;
}

} // namespace retrylab
