#pragma once

#include "views/timeline/scene.h"

namespace retrylab {

class TimelineModel;

/// A box for each worker and relay, with its request and step, on one or two lines. A last line has the write lock and the kills.
/// Returns the height, which depends only on the settings. `now` is the state at the position of `options`.
qreal addWorkerStrip(Scene &scene, qreal top, const TimelineModel &model, const Moment &now, const SceneFont &font,
                     const SceneOptions &options);

} // namespace retrylab
