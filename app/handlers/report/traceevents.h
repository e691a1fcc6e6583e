#pragma once

#include "handlers/report/playback.h"

#include <optional>

namespace retrylab {

/// Turns the trace of one process into the events of a playback.
class TraceEvents
{
public:
    /// `maxEvents` does not count commits, new effects, the last call and an uncaught exception.
    TraceEvents(int process, EntryPoint entry, const Assignment &assignment, int maxEvents = Playback::maxEventsOfProcess)
        : m_process(process), m_entry(entry), m_assignment(assignment), m_maxEvents(maxEvents)
    {
    }

    /// Pass the entries of the trace in order. File operations and output have no event.
    std::optional<Playback::Event> eventFor(const TraceEntry &entry, const QList<TraceEntry> &trace);

    Playback::Event event(Playback::Event::Kind kind, const QString &label, const QString &detail,
                          const std::optional<SourceLine> &source = {}) const;
    Playback::Event startEvent(const Exchange &exchange) const;
    /// For an exchange that has a result.
    Playback::Event resultEvent(const Exchange &exchange, const std::optional<SourceLine> &source) const;
    Playback::Event missingResultEvent(const ProgramEnd &end, const QString &detail,
                                       const std::optional<SourceLine> &source = {}) const;
    Playback::Event killEvent(bool precedesLine, const QString &detail, const std::optional<SourceLine> &source) const;

private:
    Playback::Event statementEvent(const TraceEntry &entry);

    int m_process;
    EntryPoint m_entry;
    const Assignment &m_assignment;
    int m_maxEvents;
    int m_count = 0;
    bool m_isOmitting = false;
    bool m_isInTransaction = false;
    bool m_isCommitting = false; ///< The latest statement ends a transaction.
};

/// The output that contains the result. Null if there is none.
const TraceEntry *replyEntry(const QList<TraceEntry> &trace, const Exchange &exchange);
/// The result in a word or two.
QString resultLabel(const Exchange &exchange);
QString missingResultLabel(EntryPoint entry, const ProgramEnd &end);
/// Says how a request relates to the earlier ones.
QString requestLabel(const Request &request, const QList<Request> &earlier, bool isConcurrent);

} // namespace retrylab
