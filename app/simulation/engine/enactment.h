#pragma once

#include "model/events/event.h"
#include "simulation/engine/decisionlog.h"

namespace retrylab {

/// A run as a list of turns: who did something, one after the other.
struct Enactment
{
    struct Turn { Choice choice; qsizetype event = 0; }; ///< event: the first that came of it.
    Recording recording;
    QList<Turn> turns;
};

/// The turns of a run that nobody has directed, read off its events.
Enactment enactmentOf(const Recording &recording);
/// Those of one that keeps its decisions. Its experiment has them as its schedule: it can be run again as it was.
Enactment enactmentOf(const Recording &recording, const QList<Decision> &decisions);

} // namespace retrylab
