#pragma once

#include "export/figure.h"

#include <QImage>

namespace retrylab {

// Figures of what is on screen, so they hide whatever the screen hides. Paint them before the screen changes. There is none if
// there is nothing to draw.

/// See shownpart.h.
std::optional<Figure> figureOfPart(QWidget &part);
/// The headline, the settings of the run and every visible part.
std::optional<Figure> figureOfPage(const QWidget &window);

/// It has at least 300 dpi, and fits the text area of an A4 page. Null without a figure.
QImage clipboardImage(const std::optional<Figure> &figure);

} // namespace retrylab
