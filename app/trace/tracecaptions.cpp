#include "trace/tracecaptions.h"

#include "support/i18n/contexts.h"
#include "support/i18n/ordinal.h"

#include <algorithm>

namespace retrylab {

namespace {

constexpr qsizetype kMaxCaptionText = 24, kMaxErrorText = 80;

/// The IDs of related requests differ at their ends, so a long one loses its middle.
QString shortRequestId(const QString &id)
{
    if (id.size() <= kMaxCaptionText)
        return inOneLine(id);
    constexpr qsizetype half = kMaxCaptionText / 2;
    const QString end = id.last(half);
    return inOneLine(id, half) + inOneLine(end.sliced(end.front().isLowSurrogate() ? 1 : 0));
}

} // namespace

QString clientName(const Experiment &experiment, int client)
{
    const bool isQueue = experiment.design.isQueue();
    if (!experiment.namesClients())
        return isQueue ? TimelineText::tr("queue") : TimelineText::tr("client");
    return (isQueue ? TimelineText::tr("queue %1") : TimelineText::tr("client %1")).arg(client + 1);
}

QString processName(const Experiment &experiment, int worker, bool isRelay)
{
    if (isRelay)
        return TimelineText::tr("relay");
    return (experiment.design.isQueue() ? TimelineText::tr("consumer %1") : TimelineText::tr("worker %1")).arg(worker + 1);
}

QString serviceName(StepTarget service)
{
    return service == StepTarget::Cache   ? TimelineText::tr("cache")
           : service == StepTarget::Email ? TimelineText::tr("email service")
                                          : TimelineText::tr("payments");
}

QString requestCaption(const Experiment &experiment, const Event &event, const Request &first)
{
    const Request &request = *event.request;
    QString caption = shortRequestId(request.rid);
    if (request.payload != first.payload || experiment.design.steps.contains(Step::SetValue))
        caption += QStringLiteral(" “%1”").arg(inOneLine(request.payload, kMaxCaptionText));
    if (request.scope != first.scope)
        caption = TimelineText::tr("%1, scope “%2”").arg(caption, inOneLine(request.scope, kMaxCaptionText));
    if (event.tryNo < 2)
        return caption;
    return (experiment.design.isQueue() ? TimelineText::tr("%1, delivery %2") : TimelineText::tr("%1, attempt %2"))
        .arg(caption, ordinal(event.tryNo));
}

QString replyCaption(const Experiment &experiment, const Reply &reply)
{
    return experiment.design.isQueue() && reply.acknowledges() ? TimelineText::tr("ack") : reply.text();
}

QString stepResult(Step step, const protocol::StepDone &facts)
{
    if (facts.called && !facts.called->error.isEmpty())
        return failedCallResult(*facts.called);
    if (facts.wasKeyTaken())
        return TimelineText::tr("key taken");
    if (!facts.error.isEmpty())
        return TimelineText::tr("failed: %1").arg(inOneLine(facts.error, kMaxErrorText));
    if (facts.tookOver)
        return TimelineText::tr("lease expired, key taken over");
    if (facts.message)
        return TimelineText::tr("message %1").arg(*facts.message);
    if (step == Step::PickMessage)
        return TimelineText::tr("no unsent message");
    if (facts.found == true)
        return facts.foundResult ? TimelineText::tr("found job %1").arg(*facts.foundResult) : TimelineText::tr("in progress");
    if (facts.job)
        return TimelineText::tr("job %1").arg(*facts.job);
    if (!facts.found || !isRead(step) || callsService(step))
        return {};
    return step == Step::CheckVersion ? TimelineText::tr("no value from this request") : TimelineText::tr("no record");
}

QString failedCallResult(const protocol::CallAnswer &answer)
{
    if (answer.error == protocol::keyConflictError)
        return TimelineText::tr("key rejected: different payload");
    return answer.mayBeDone ? TimelineText::tr("no reply, outcome unknown")
                            : TimelineText::tr("failed: %1").arg(inOneLine(answer.error, kMaxErrorText));
}

QString callAnswerText(const protocol::Call &call, const protocol::CallAnswer &answer)
{
    if (call.kind == protocol::Call::Kind::Find)
        return answer.known ? TimelineText::tr("cache hit") : TimelineText::tr("cache miss");
    if (call.kind == protocol::Call::Kind::Keep)
        return TimelineText::tr("key cached");
    return answer.known ? TimelineText::tr("deduplicated") : QString();
}

QString syncResult(const QList<FileOp> &ops)
{
    for (auto op = ops.crbegin(); op != ops.crend(); ++op) {
        if (op->isSync() && !op->dropped) // After a later operation, the journal's removal is not durable.
            return op == ops.crbegin() ? TimelineText::tr("synced") : TimelineText::tr("last fsync missing");
        if (op->kind == FileOpKind::Write)
            break;
    }
    return ops.isEmpty() ? QString() : TimelineText::tr("not synced");
}

QString recoveryResult(const Experiment &experiment, const Event &read)
{
    const auto isPage = [](const FileOp &op) { return op.kind == FileOpKind::Write && op.role == FileRole::Database; };
    const qsizetype pages = read.intact && experiment.file.journal != Journal::Wal ? std::ranges::count_if(read.ops, isPage) : 0;
    return pages == 0   ? QString()
           : pages == 1 ? TimelineText::tr("the journal restores 1 page")
                        : TimelineText::tr("the journal restores %1 pages").arg(pages);
}

QString jobCountText(qint64 count)
{
    return count == 1 ? TimelineText::tr("1 job") : TimelineText::tr("%1 jobs").arg(count);
}

QString recordCountText(qint64 count)
{
    return count == 1 ? TimelineText::tr("1 record") : TimelineText::tr("%1 records").arg(count);
}

QString rowCountText(const Counts &rows, bool isInProgress)
{
    const QString counts = jobCountText(rows.jobs) + QStringLiteral(", ") + recordCountText(rows.records);
    return isInProgress && rows.records == 1 ? TimelineText::tr("%1 (in progress)").arg(counts) : counts;
}

QString valueText(const QString &value)
{
    return TimelineText::tr("value “%1”").arg(inOneLine(value, kMaxCaptionText));
}

QString emailCountText(qint64 count)
{
    return count == 1 ? TimelineText::tr("1 email") : TimelineText::tr("%1 emails").arg(count);
}

QString chargeCountText(qint64 count)
{
    return count == 1 ? TimelineText::tr("1 charge") : TimelineText::tr("%1 charges").arg(count);
}

QString joinedDetails(const QString &first, const QString &second)
{
    return first.isEmpty() || second.isEmpty() ? first + second : first + QStringLiteral("; ") + second;
}

} // namespace retrylab
