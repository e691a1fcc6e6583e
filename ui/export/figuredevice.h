#pragma once

#include <QPaintDevice>
#include <QSizeF>

#include <cmath>

namespace retrylab {

/// Something of the size of a figure to paint it on, in pixels of 1/96 inch.
class FigureDevice : public QPaintDevice
{
protected:
    static constexpr qreal kMmPerPixel = 25.4 / 96;

    explicit FigureDevice(QSizeF size) : m_size(size) {}

    int metric(PaintDeviceMetric metric) const override
    {
        switch (metric) {
        case PdmWidth: return int(std::ceil(m_size.width()));
        case PdmHeight: return int(std::ceil(m_size.height()));
        case PdmWidthMM: return int(m_size.width() * kMmPerPixel);
        case PdmHeightMM: return int(m_size.height() * kMmPerPixel);
        case PdmNumColors: return 1 << 24;
        case PdmDepth: return 32;
        case PdmDevicePixelRatio: return 1;
        case PdmDevicePixelRatioScaled: return int(devicePixelRatioFScale());
        default: return 96; // Per inch.
        }
    }

    QSizeF m_size;
};

} // namespace retrylab
