#pragma once

#include "views/tables/showntable.h"

namespace retrylab {

struct Playback;

/// The names of the tables to show throughout a playback. The service's effects are last, under kLedgerName.
QStringList tablesWorthShowing(const Playback &playback);
/// One of them after `position` events.
TableData playbackTableAt(const Playback &playback, const QString &name, qsizetype position);

} // namespace retrylab
