#pragma once

#include "model/history/event.h"

namespace retrylab {

/// With the move to the next run, a presenter needs at most one more key press than this. In a small race with crashes, the
/// limit applies to each client.
inline constexpr qsizetype maxKeyMoments = 7;

/// The positions at which a presenter stops, as numbers of events: just before and after a crash, a lookup that decides the
/// outcome, a job committed in a race, an external effect, a reply, and the end. It looks only backwards, so it also works on a
/// run that is under way.
QList<qsizetype> keyMomentsOf(const Experiment &experiment, const QList<Event> &events);

} // namespace retrylab
