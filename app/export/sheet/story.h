#pragma once

#include "model/events/event.h"

namespace retrylab {

class Moment;

/// One line for each row of the trace of all requests.
QStringList storyOf(const Recording &recording);
/// The outcome on one line: the counts, the verdict (or the number of requests per verdict), and the count that is wrong if it
/// is not jobs or records.
QString endingOf(const Moment &end);

} // namespace retrylab
