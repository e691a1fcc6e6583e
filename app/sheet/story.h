#pragma once

#include "history/moment.h"

namespace retrylab {

/// One line for each thing that a worker or a client did, in order.
QStringList storyOf(const Recording &recording);
/// What it came to, on one line: the counts, the verdict or how many requests ended in which way, and the count at fault where
/// it is neither that of jobs nor that of records.
QString endingOf(const Moment &end);

} // namespace retrylab
