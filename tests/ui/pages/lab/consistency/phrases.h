#pragma once

#include "ui/pages/lab/consistency/runtruth.h"

namespace retrylab::consistency {

/// The verdicts in a mark or a cell, which has only signs and words such as "×2 duplicate" or "lost, once".
QSet<Ending> endingsIn(const QString &label);

} // namespace retrylab::consistency
