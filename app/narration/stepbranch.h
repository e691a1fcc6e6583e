#pragma once

#include "model/design/design.h"

namespace retrylab {

/// The indexes of the steps that a worker skips if steps[at] decides the reply, as a lookup does when it finds a record.
QList<int> stepsSkippedAfter(const QList<Step> &steps, int at);
/// "If a record is found, skip: INSERT jobs, INSERT requests." Empty if steps[at] never skips anything.
/// `steps` are those of the design's worker or relay.
QString branchText(const Design &design, const QList<Step> &steps, int at);

} // namespace retrylab
