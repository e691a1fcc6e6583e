#pragma once

#include "classroom/results/submitter.h"

#include <QStringList>

namespace retrylab {

/// How to upload a filled-in gradebook to Moodle or Canvas, as numbered steps. The manual repeats them word for word.
QStringList uploadSteps(LearningPlatform platform);

} // namespace retrylab
