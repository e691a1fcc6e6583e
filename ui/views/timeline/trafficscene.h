#pragma once

#include "views/timeline/scene.h"

namespace retrylab {

class TimelineModel;

/// The picture of the system while it runs, and the grids of its requests. Histograms replace the picture.
Scene layOutTraffic(const TimelineModel &model, const SceneFont &font, const SceneOptions &options);

} // namespace retrylab
