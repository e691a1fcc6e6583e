#pragma once

#include "views/timeline/scene.h"

namespace retrylab {

class TimelineModel;

/// The grids of the requests of a run and of its baseline, with any histograms below them.
Scene layOutTraffic(const TimelineModel &model, const SceneFont &font, const SceneOptions &options);

} // namespace retrylab
