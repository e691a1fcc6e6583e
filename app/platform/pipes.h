#pragma once

namespace retrylab {

/// Sees to it that a process which has long been silent is still heard. Only Wine needs that.
void keepPipeNotifiersActive();

} // namespace retrylab
