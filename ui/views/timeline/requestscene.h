#pragma once

#include "views/timeline/scene.h"

namespace retrylab {

class TimelineModel;

/// Whether the cells of the run's requests fit above the sequence diagram of one of them.
bool hasFewRequests(const Experiment &run);
/// The sequence diagram of one of many requests, under its title and, if there are few, the cells of all. A request that the
/// user has chosen also gets a link back.
Scene layOutRequest(const TimelineModel &model, const SceneFont &font, SceneOptions options, int request, bool isChosen);

} // namespace retrylab
