#pragma once

#include "trace/traceindex.h"

// The words of a trace, in the current language. Each describes one event, and uses nothing that happened later.
namespace retrylab {

/// "client", "client 2", or the same for a queue.
QString clientName(const Experiment &experiment, int client);
/// "worker 2", or "relay".
QString processName(const Experiment &experiment, int worker, bool isRelay);
inline QString processName(const Experiment &experiment, const Event &event)
{
    return processName(experiment, event.worker, event.relay);
}
QString serviceName(StepTarget service);

/// "request-7, attempt 2". It names the scope or the payload if that differs from `first`, the trace's first request.
QString requestCaption(const Experiment &experiment, const Event &event, const Request &first);
/// "NEW: job 2", or "ack" for a queue.
QString replyCaption(const Experiment &experiment, const Reply &reply);
/// "no record", "job 1", or why the step failed. May be empty.
QString stepResult(Step step, const protocol::StepDone &facts);
QString failedCallResult(const protocol::CallAnswer &answer);
/// For a call that had no effect, or that used the cache. Empty for any other.
QString callAnswerText(const protocol::Call &call, const protocol::CallAnswer &answer);
/// Whether a commit with these file operations was synced. Empty if they were not recorded.
QString syncResult(const QList<FileOp> &ops);
/// What SQLite restored from its journal when the file was first read after a crash. May be empty.
QString recoveryResult(const Experiment &experiment, const Event &read);

QString jobCountText(qint64 count);
QString recordCountText(qint64 count);
/// "1 job, 0 records".
QString rowCountText(const Counts &rows, bool isInProgress = false);
QString valueText(const QString &value);
QString emailCountText(qint64 count);
QString chargeCountText(qint64 count);
/// Joins the parts that are not empty.
QString joinedDetails(const QString &first, const QString &second);

} // namespace retrylab
