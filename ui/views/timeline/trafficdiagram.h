#pragma once

#include "views/timeline/scene.h"

// The system of a run with many requests at one moment: clients or queue, workers, database, relays and service.
namespace retrylab {

class TimelineModel;

/// In lines of text.
inline constexpr qreal trafficDiagramHeight = 9.8;
/// The worker or relay that is drawn at a place, counted from the top, after the first `count` events. -1 if none is alive there.
int workerAtPlace(const TimelineModel &model, int place, qsizetype count);
/// `now` and `cells` are the state at the position of `options`.
void addTrafficDiagram(Scene &scene, const QRectF &area, const TimelineModel &model, const Moment &now,
                       const QList<RequestCell> &cells, const SceneFont &font, const SceneOptions &options);

} // namespace retrylab
