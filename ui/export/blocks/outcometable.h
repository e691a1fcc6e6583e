#pragma once

#include "narration/killpointresults.h"
#include "simulation/search/schedules.h"

#include <QTableWidget>

#include <memory>

namespace retrylab {

struct Colors;

/// The rows and the verdict of each case, after the crash and at the end. `outcomes` is by index into `cases`.
std::unique_ptr<QTableWidget> makeOutcomeTable(const QList<Case> &cases, const QHash<int, Outcome> &outcomes,
                                               const Colors &colors);
/// One row for each way in which the interleavings of a race end.
std::unique_ptr<QTableWidget> makeInterleavingTable(const QList<ScheduleClass> &endings, const Colors &colors);

} // namespace retrylab
