#pragma once

#include "views/timeline/scene.h"

#include <optional>

// The diagrams for runs with many requests.
namespace retrylab {

class TimelineModel;

/// One row for each request, with its attempts, waits and verdict. Returns nothing if the rows would not be legible.
std::optional<Scene> layOutRequestRows(const TimelineModel &model, const SceneFont &font, const SceneOptions &options);
/// One small cell for each request, the totals, and a histogram of when the attempts were sent.
Scene layOutRequestOverview(const TimelineModel &model, const SceneFont &font, const SceneOptions &options);

} // namespace retrylab
