#pragma once

#include "session/exportable.h"

// The texts of a figure that shows two runs: a comparison, or traffic beside its baseline.
namespace retrylab {

/// The title of a pair names both designs. Any other figure has that of its content.
QString defaultFigureTitle(const FigureContent &content);

/// Traffic with a baseline, unless one of its requests is opened.
bool showsTrafficPair(const FigureContent &content);
/// "Before: 3 duplicated. After: 0 duplicated, 0 lost."
QString trafficPairVerdict(const Baseline &before, const Moment &after);
/// "Before" for 0, and "After" for 1.
QString trafficSideName(int side);

} // namespace retrylab
