#pragma once

#include "trace/runtrace.h"
#include "trace/traceindex.h"

namespace retrylab {

struct TraceOptions
{
    int request = -1;      ///< By its number in the assessment. -1: defaultRequest().
    QString fileName = {}; ///< The title of the database's lane.
    /// Those of the trace that the run is expected to have. They keep their places, so that nothing moves while it is revealed.
    QList<TraceLane> reservedLanes = {};
};

/// The trace up to the moment `now`. `index` has seen at least the same events.
RunTrace buildTrace(const QList<Event> &events, const TraceIndex &index, const Moment &now, const TraceOptions &options = {});
/// The trace of all events.
RunTrace buildTrace(const Recording &run, const TraceOptions &options = {});

} // namespace retrylab
