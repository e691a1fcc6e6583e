#pragma once

#include "trace/runtrace.h"
#include "trace/traceindex.h"

#include <memory>

namespace retrylab {

class RunTraceBuilder;

struct TraceOptions
{
    int request = -1;      ///< By its number in the assessment. -1: defaultRequest().
    int client = -1;       ///< The selected client of a race, from 0, which gets a column. -1: none.
    QString fileName = {}; ///< The title of the database's lane.
    /// Those of the trace that the run is expected to have. They keep their places, so that nothing moves while it is revealed.
    QList<TraceLane> reservedLanes = {};
    /// For a run that is revealed row by row: no event changes the columns of its race, and the other clients are counted only at
    /// its end. Reserved lanes imply it.
    bool hasFixedColumns = false;
    bool tracesAllRequests = false; ///< Instead of `request`, and with the rows of all clients. Only for short runs.
};

/// The trace up to the moment `now`. `index` has seen at least the same events.
RunTrace buildTrace(const QList<Event> &events, const TraceIndex &index, const Moment &now, const TraceOptions &options = {});
/// buildTrace() for a run that grows. It adds only the new rows, unless the lanes or the traced requests have changed.
class GrowingTrace
{
public:
    RunTrace at(const QList<Event> &events, const TraceIndex &index, const Moment &now, const TraceOptions &options);

private:
    std::shared_ptr<RunTraceBuilder> m_builder;
};

/// The trace of all events.
RunTrace buildTrace(const Recording &run, const TraceOptions &options = {});
/// The rows of all requests that have the event `first` or a later one. Whatever puts events into words takes them from here.
QList<TraceRow> rowsSince(const Recording &run, qsizetype first = 0);

} // namespace retrylab
