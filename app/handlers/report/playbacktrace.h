#pragma once

#include "trace/runtrace.h"

namespace retrylab {

struct Playback;

/// The history of a user's program as a trace, with one row for each event.
RunTrace buildTrace(const Playback &playback);
/// Identifies an attempt by the position of its request.
int playbackAttemptOf(const Playback &playback, qsizetype event);

} // namespace retrylab
