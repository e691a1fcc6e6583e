#pragma once

#include "export/figuredevice.h"

#include <memory>

class QPainter;

namespace retrylab {

/// Passes everything on to another painter, except that text in a colour font becomes images at print resolution.
///
/// Such text must not reach QPdfWriter. It would be blank, and with FreeType, asking a bitmap font for outlines breaks that font
/// for the rest of the process.
class EmojiFilter : public FigureDevice
{
public:
    /// Changes the state of `target`, which must outlive the filter.
    EmojiFilter(QPainter &target, QSizeF size);
    ~EmojiFilter() override;

    QPaintEngine *paintEngine() const override;

private:
    class Engine;
    std::unique_ptr<Engine> m_engine;
};

} // namespace retrylab
