#pragma once

#include "trace/traceindex.h"
#include "trace/tracewriter.h"

namespace retrylab {

/// Fills the boxes in the lanes of the database and the services with what the traced requests have stored. `at` is the index
/// of an event, and a box has the state after it.
class TraceChanges
{
public:
    using Stored = TraceIndex::Stored;

    /// The arguments must outlive the object.
    TraceChanges(const QList<Event> &events, const TraceIndex &index, const Moment &now, const QList<int> &requests,
                 TraceWriter &writer)
        : m_events(events), m_index(index), m_now(now), m_requests(requests), m_writer(writer)
    {
    }

    /// Adds the lane. Call it before showing anything.
    int addDatabaseLane(const QString &title);
    int serviceLane(StepTarget service);

    /// The sum over the traced requests.
    Stored storedAt(qsizetype position) const;
    /// The value that the event has put into the scope of the traced requests, or null.
    const JobRow *newValue(int at) const;

    void showRows(TraceRow &row, int at);
    void showEffects(TraceRow &row, int at, bool areCharges);
    void showRollback(TraceRow &row, int at) const;
    static void show(TraceRow &row, int lane, const QString &text, TraceRow::Change kind);

    /// By the last showRows().
    const Stored &shown() const { return m_shown; }
    bool hasUnshownRows(int at) const { return !storedAt(at + 1).hasSameRows(m_shown); }
    bool hasShownCorruption() const { return m_hasShownCorruption; }

private:
    const QList<Event> &m_events;
    const TraceIndex &m_index;
    const Moment &m_now;
    const QList<int> &m_requests;
    TraceWriter &m_writer;
    int m_database = 0;
    Stored m_shown;
    bool m_hasShownCorruption = false;
};

} // namespace retrylab
