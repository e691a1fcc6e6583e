#pragma once

#include "views/run/rundata.h"

#include <memory>

namespace retrylab {

struct Playback;

/// The history of a user's program, for a RunViewer.
RunData runDataOf(const std::shared_ptr<const Playback> &playback);

} // namespace retrylab
