#pragma once

#include "trace/runtrace.h"

namespace retrylab {

/// Collects the lanes, rows and bars of a trace, for a run of a design or of a student's program.
class TraceWriter
{
public:
    /// Keeps room for the lane. It stays hidden until lane() asks for it.
    void reserveLane(const TraceLane &reserved);
    /// Adds the lane if it is new. finish() gives it another index.
    int lane(const TraceLane &wanted);
    /// The first lane of this kind and owner that has no bar.
    int freeLane(TraceLane wanted);

    TraceRow &append(const TraceRow &row);
    QList<TraceRow> &rows() { return m_trace.rows; }
    int lastRow() const { return int(m_trace.rows.size()) - 1; }

    TraceBar::State bar(int lane) const { return m_bars[lane]; }
    /// Changes the bar from the middle of the last row on.
    void setBar(int lane, TraceBar::State state);
    void endAllBars();

    /// The trace so far, with its lanes sorted: each client with its workers, the relays, the database and the services.
    RunTrace finish() const;

private:
    RunTrace m_trace;
    QList<TraceBar::State> m_bars; ///< By lane.
};

} // namespace retrylab
