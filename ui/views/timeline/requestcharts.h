#pragma once

#include "views/timeline/scene.h"

// Parts of the diagrams for many requests.
namespace retrylab {

class TimelineModel;

/// Where the cells of addRequestCells() go, line by line.
struct CellGrid
{
    QPointF origin;
    QSizeF pitch;
    qsizetype columns = 1;
    qsizetype requestsPerCell = 1; ///< A cell shows the worst verdict among them.
};

/// One cell for each of the first `rows` requests.
void addRequestCells(Scene &scene, const CellGrid &grid, qsizetype rows, const TimelineModel &model, const SceneFont &font,
                     qsizetype position);
AttemptTimes attemptTimes(const TimelineModel &model, qsizetype position);
/// Shows whether retries come in bursts or are spread out by backoff and jitter. The axes have room for each of `scale`.
void addAttemptHistogram(Scene &scene, const QRectF &area, const AttemptTimes &times, const QList<AttemptTimes> &scale,
                         const SceneFont &font);

} // namespace retrylab
