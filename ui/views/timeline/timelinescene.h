#pragma once

#include "views/timeline/scene.h"

namespace retrylab {

class TimelineModel;

/// Lays out the diagram that suits the run: a sequence diagram, one row for each request, an overview, or traffic. In a run with
/// many requests, `openRow` selects the request whose sequence diagram is shown instead.
Scene layOutTimeline(const TimelineModel &model, const SceneFont &font, const SceneOptions &options, int openRow = -1);
/// Shown before the first run: the client, the worker and the database, and what each does. It needs a height.
Scene layOutSystem(const SceneFont &font, const SceneOptions &options);

} // namespace retrylab
