#pragma once

#include "views/timeline/scene.h"

namespace retrylab {

class TimelineModel;

/// The clients and workers, one cell for each request, and the scoreboard. When the traffic has ended, a histogram of the
/// attempts replaces the clients and workers.
Scene layOutTraffic(const TimelineModel &model, const SceneFont &font, const SceneOptions &options);

} // namespace retrylab
