#pragma once

#include "model/design/verdict.h"

#include <QColor>

#include <utility>

namespace retrylab {

struct Colors;

/// The foreground and background colours of a verdict.
std::pair<QColor, QColor> verdictColors(const Judgement &verdict, const Colors &colors);

} // namespace retrylab
