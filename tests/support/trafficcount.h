#pragma once

#include "model/events/event.h"

namespace retrylab {

/// Counts the outcomes of a finished traffic run with the harm oracle.
/// Returns "requests,once,duplicate,lost,other". After a power cut, the services' file is still beside `labFile`.
QString countTraffic(const Recording &run, const QString &labFile);

} // namespace retrylab
