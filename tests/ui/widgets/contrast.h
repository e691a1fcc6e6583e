#pragma once

#include <QColor>

#include <algorithm>
#include <array>
#include <cmath>

namespace retrylab {

inline std::array<double, 3> linearRgb(const QColor &color)
{
    const auto one = [](double x) { return x <= 0.04045 ? x / 12.92 : std::pow((x + 0.055) / 1.055, 2.4); };
    return {one(color.redF()), one(color.greenF()), one(color.blueF())};
}

/// WCAG 2.2: relative luminance and contrast ratio.
inline double contrast(const QColor &a, const QColor &b)
{
    const auto luminance = [](const QColor &color) {
        const auto c = linearRgb(color);
        return 0.2126 * c[0] + 0.7152 * c[1] + 0.0722 * c[2];
    };
    const auto [low, high] = std::minmax({luminance(a), luminance(b)});
    return (high + 0.05) / (low + 0.05);
}

} // namespace retrylab
