#pragma once

#include "export/figuredevice.h"

#include <QSizeF>

#include <memory>

class QIODevice;

namespace retrylab {

/// Writes what is painted as SVG, with letters as outlines: it looks the same where the fonts are missing.
/// (QSvgGenerator leaves out clip paths before Qt 6.7 and writes letters as text.)
class SvgDevice : public FigureDevice
{
public:
    /// size: in pixels of 1/96 inch. The document is written when painting ends; out is not owned.
    SvgDevice(QIODevice &out, QSizeF size, const QString &title, const QString &description);
    ~SvgDevice() override;

    QPaintEngine *paintEngine() const override;

private:
    class Engine;
    std::unique_ptr<Engine> m_engine;
};

} // namespace retrylab
