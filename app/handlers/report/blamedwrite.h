#pragma once

#include "handlers/checks/programreport.h"

namespace retrylab {

/// The committed write after which the relay skips an email that is missing. Nothing unless the history shows which one it is.
std::optional<TraceEntry> blamedWrite(const QList<ExecutedStep> &steps);

} // namespace retrylab
