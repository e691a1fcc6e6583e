#pragma once

#include "handlers/checks/replyreader.h"
#include "handlers/tracing/tracedcommand.h"

namespace retrylab {

/// The functions of a student's file that Retry Lab calls.
enum class EntryPoint { Submit, Relay, Send };

QString entryPointName(EntryPoint entry);

/// The load that a client may put on a server that is down, if each timeout takes a second.
inline constexpr int kMaxCallsPerMinute = 50;

/// One call of an entry point, with what it did and its result, if the caller received one.
struct Exchange
{
    Request request;                 ///< The relay has none, and send() has no request ID.
    std::optional<Reply> reply = {}; ///< The final reply of submit().
    EntryPoint entry = EntryPoint::Submit;
    std::optional<QString> returned = {}; ///< The result of any other entry point.
    qint64 returnedUs = 0;                ///< In simulated time.
    QList<ServiceCall> calls = {};
    bool isInterrupted = false; ///< By the user, or it is still running. No result is due.

    bool hasResult() const { return reply || returned; }

    /// The time between each call and the next.
    QList<qint64> waitsUs() const;
    /// The most calls that start within any 60 seconds after the first minute.
    int callsInBusiestLaterMinute() const;

    static Exchange of(EntryPoint entry, const Request &request, const QByteArray &output, const QList<TraceEntry> &trace,
                       const ReplyReader &reader = {});
};

} // namespace retrylab
