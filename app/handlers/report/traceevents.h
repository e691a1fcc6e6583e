#pragma once

#include "handlers/report/playback.h"

#include <optional>

namespace retrylab {

/// Turns the trace of one process into the events of a playback.
class TraceEvents
{
public:
    static constexpr int maxEvents = 60; ///< Not counting commits and the exception that ends the process.

    explicit TraceEvents(int process) : m_process(process) {}

    /// Pass the entries in order. File operations and output have no event.
    std::optional<Playback::Event> eventFor(const TraceEntry &entry);

private:
    Playback::Event statementEvent(const TraceEntry &entry);

    int m_process;
    int m_count = 0;
    bool m_isInTransaction = false;
    bool m_isCommitting = false; ///< The latest statement ends a transaction.
};

/// The output that contains the reply. Null if there is none.
const TraceEntry *replyEntry(const QList<TraceEntry> &trace, const std::optional<Reply> &reply);
/// Says how a request relates to the earlier ones.
QString requestLabel(const Request &request, const QList<Request> &earlier, bool isConcurrent);

} // namespace retrylab
