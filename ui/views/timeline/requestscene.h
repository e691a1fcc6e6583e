#pragma once

#include "views/timeline/scene.h"

namespace retrylab {

class TimelineModel;

/// Whether the cells of the run's requests fit above the trace of one of them.
bool hasFewRequests(const Experiment &run);
/// Whether the run can be shown as a grid of requests and a histogram of attempts.
bool hasTrafficPicture(const Experiment &run);
/// Whether it has enough attempts for that histogram to be worth a button.
bool offersHistogram(const Experiment &run);

/// What stands above the trace of one of several requests: its title, with the cells of all if there are few, and otherwise
/// with a link back to them.
Scene layOutRequestHeading(const TimelineModel &model, const SceneFont &font, SceneOptions options, int request);

} // namespace retrylab
