#pragma once

#include "pages/coding/codingheadline.h"

namespace retrylab {

struct InteractiveRun;

/// What has just happened in Try it. It is never green, because one run does not show that a handler is safe. `code` is what the
/// editor has now.
CodingHeadline tryHeadline(const InteractiveRun &run, const QString &code);
/// The same, with guidance for racing the supplied handler.
CodingHeadline raceExerciseHeadline(const InteractiveRun &run, const QString &code);

} // namespace retrylab
