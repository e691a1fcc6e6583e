#pragma once

#include "views/timeline/scene.h"

namespace retrylab {

class TimelineModel;

AttemptTimes attemptTimes(const TimelineModel &model, qsizetype position);
/// Shows whether retries come in bursts or are spread out by backoff and jitter. The axes have room for each of `scale`.
void addAttemptHistogram(Scene &scene, const QRectF &area, const AttemptTimes &times, const QList<AttemptTimes> &scale,
                         const SceneFont &font);

} // namespace retrylab
