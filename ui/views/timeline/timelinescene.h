#pragma once

#include "views/timeline/scene.h"

namespace retrylab {

class TimelineModel;

/// Lays out the sequence diagram of one request or a small race, and otherwise the system and the cells of its requests. There,
/// `openRow` selects a request whose sequence diagram is shown instead.
Scene layOutTimeline(const TimelineModel &model, const SceneFont &font, const SceneOptions &options, int openRow = -1);
/// The request whose sequence diagram a finished run with few requests shows unasked, or -1.
int requestShownAtEnd(const Moment &now);
/// Shown before the first run: the client, the worker and the database, and what each does. It needs a height.
Scene layOutSystem(const SceneFont &font, const SceneOptions &options);

} // namespace retrylab
