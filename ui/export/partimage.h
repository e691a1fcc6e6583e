#pragma once

#include <QImage>

class QWidget;

namespace retrylab {

// These images have at least 300 dpi, and fit the text area of an A4 page. The widgets on screen paint them, so they hide
// whatever the screen hides. An image is null if there is nothing to draw.

/// See shownpart.h.
QImage imageOfPart(QWidget &part);
/// The headline and every visible part, one below the other. Tables share a line where they fit.
QImage imageOfPage(const QWidget &window);

} // namespace retrylab
