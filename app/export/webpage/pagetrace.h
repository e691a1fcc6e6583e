#pragma once

#include "export/webpage/jsonpool.h"
#include "trace/runtracebuilder.h"

#include <QJsonObject>

namespace retrylab {

/// Reads the events of a run once, from the first to the last. The traces of all its requests share one index.
class RunReader
{
public:
    explicit RunReader(const Recording &run) : m_run(run), m_now(run.experiment) {}

    /// Reads on until this many events have been read.
    void advanceTo(qsizetype position = RunTrace::end);

    const Moment &now() const { return m_now; }
    const TraceIndex &index() const { return m_index; }
    /// The trace up to now. With -1, or a request that has not been sent, it is that of the default request.
    RunTrace trace(int request) const;

private:
    const Recording &m_run;
    qsizetype m_position = 0;
    Moment m_now;
    TraceIndex m_index;
};

/// What the client alone knows after this many events: its requests, the replies that it got and its timeouts. The rows come
/// before the first event, because their positions would show how much the server did.
RunTrace coveredTrace(const Recording &run, qsizetype position);

/// A trace for resources/webpage/trace.js. Texts are indices into the pool, and enums are numbers.
///
///   lanes    [kind, title, short title, column]
///   columns  their titles, if it is a race
///   rows     [kind, event, position, lane, target, arrow, kind of change, provenAt, bars, texts, isSafeguard, column]
///              the event is counted from that of the previous row, and the position from the event, which compresses well
///              a bar is [lane, above, below]
///              the texts are [actor, caption, detail, change, proof, the whole row, the whole row when highlighted]
///   differs  the first row with `differingEvent` or a later event, or -1
QJsonObject traceJson(const RunTrace &trace, int differingEvent, JsonPool<QString> &texts);

} // namespace retrylab
