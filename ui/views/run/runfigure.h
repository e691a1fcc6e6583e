#pragma once

#include "session/exportable.h"

namespace retrylab {

class TimelineView;

/// The whole run that a diagram shows, with its position and its opened request. Empty if the diagram shows no run.
FigureContent figureContentOf(const TimelineView &diagram);

} // namespace retrylab
