#pragma once

#include "views/timeline/scene.h"

// The clients and workers of traffic at one moment, and the requests between them.
namespace retrylab {

class TimelineModel;

/// In lines of text.
qreal trafficDiagramHeight(const Experiment &experiment);
/// The worker or relay that is drawn at a place, counted from the top, after the first `count` events. -1 if none is alive there.
int workerAtPlace(const TimelineModel &model, int place, qsizetype count);
/// `now` is the state at the position of `options`.
void addTrafficDiagram(Scene &scene, const QRectF &area, const TimelineModel &model, const Moment &now, const SceneFont &font,
                       const SceneOptions &options);

} // namespace retrylab
