#pragma once

#include "course/progress/progress.h"

namespace retrylab {

/// Adds answers that were saved elsewhere. The earlier prediction counts, and the later solution, draft or text is kept.
void mergeProgress(Progress &into, const Progress &other);
/// The lessons and the handler of `current` that differ from those in `saved`.
Progress changedLessons(const Progress &current, const Progress &saved);

} // namespace retrylab
