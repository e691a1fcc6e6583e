#include "views/timeline/marklabels.h"

#include "narration/shortlabels.h"
#include "support/i18n/contexts.h"
#include "support/i18n/duration.h"
#include "support/i18n/ordinal.h"
#include "views/timeline/model/timelinemodel.h"

#include <algorithm>

namespace retrylab {

namespace {

constexpr qsizetype kMaxUserText = 24;

/// Leaves out what the lane or the design already tells.
QString briefStepLabel(Step step)
{
    return step == Step::BeginImmediate ? QStringLiteral("BEGIN")
           : step == Step::LookUp       ? QStringLiteral("SELECT")
                                        : stepLabel(step);
}

QString findingLabel(const Mark &mark)
{
    switch (mark.finding) {
    case Mark::Finding::Found: return TimelineText::tr("found");
    case Mark::Finding::InProgress: return TimelineText::tr("in progress");
    case Mark::Finding::LeaseExpired: return TimelineText::tr("lease expired");
    case Mark::Finding::NoRecord: return TimelineText::tr("no record");
    case Mark::Finding::Duplicate: return TimelineText::tr("duplicate");
    case Mark::Finding::Stale: return TimelineText::tr("stale value");
    case Mark::Finding::Failed: return TimelineText::tr("failed");
    case Mark::Finding::RolledBack: return TimelineText::tr("rolled back");
    case Mark::Finding::WriteLock: return TimelineText::tr("write lock");
    case Mark::Finding::Interrupted: return TimelineText::tr("interrupted");
    case Mark::Finding::None: break;
    }
    return {};
}

QString stepMarkLabel(const Mark &mark, bool isOneLine)
{
    QString label = briefStepLabel(mark.step);
    const QString finding = findingLabel(mark);
    if (isOneLine || !finding.isEmpty())
        label.replace(u'\n', u' ');
    if (finding.isEmpty())
        return label;
    return isOneLine ? TimelineText::tr("%1: %2").arg(label, finding) : label + u'\n' + finding;
}

QString requestLabel(const TimelineModel &model, const Event &event)
{
    if (model.isQueue())
        return event.tryNo > 1 ? TimelineText::tr("redelivery") : TimelineText::tr("delivery");
    QString rid = inOneLine(event.request->rid, kMaxUserText);
    if (event.tryNo < 2)
        return rid;
    const Experiment &experiment = model.experiment();
    if (!experiment.sendsOrders() && event.request->scope != experiment.requestOf(event.client).scope)
        return TimelineText::tr("%1, scope “%2”").arg(rid, inOneLine(event.request->scope, kMaxUserText));
    if (experiment.requestsEach == 1 && !experiment.sendsOrders() && event.request->payload != experiment.request.payload &&
        experiment.policy.retryAs == RetryAs::Same)
        return TimelineText::tr("%1, payload “%2”").arg(rid, inOneLine(event.request->payload, kMaxUserText));
    // Repeat the ID only where it may differ from that of the request before.
    const bool needsId = model.experiment().policy.retryAs != RetryAs::Same ||
                         event.request->rid != experiment.requestOf(event.client).rid ||
                         model.requests().rows().size() > model.experiment().clients;
    return needsId ? TimelineText::tr("%1, attempt %2").arg(rid, ordinal(event.tryNo))
                   : TimelineText::tr("attempt %1").arg(ordinal(event.tryNo));
}

QString rowCountsLabel(const TimelineModel &model, int event, int row)
{
    const auto &changes = model.event(event).changes;
    const TableChanges rows = changes ? changes->rows : TableChanges();
    RequestLog::Stored stored{rows.counts, !rows.recordsAdded.isEmpty() && !rows.recordsAdded.constLast().result};
    if (row >= 0)
        stored = model.requests().rows()[row].storedAt(event + 1);
    const auto count = [](qint64 number, bool isDamaged) { return isDamaged ? QStringLiteral("?") : QString::number(number); };
    const QString jobs = count(stored.counts.jobs, rows.damage.jobs), records = count(stored.counts.records, rows.damage.records);
    const QString counts = (jobs == u"1" ? TimelineText::tr("1 job") : TimelineText::tr("%1 jobs").arg(jobs)) +
                           QStringLiteral(", ") +
                           (records == u"1" ? TimelineText::tr("1 record") : TimelineText::tr("%1 records").arg(records));
    return stored.isInProgress ? TimelineText::tr("%1 (in progress)").arg(counts) : counts;
}

QString stateLabel(const TimelineModel &model, const Mark &mark, int row)
{
    const Event &event = model.event(mark.event);
    if (event.kind == EventKind::Failed)
        return TimelineText::tr("error");
    if (mark.isOutsideDeletion)
        return TimelineText::tr("records deleted by another program");
    if (mark.restoredPages > 0) {
        const bool hasChanged = event.changes && !event.changes->rows.isEmpty();
        return changeLabel(recoveryLabel(mark.restoredPages), hasChanged ? rowCountsLabel(model, mark.event, row) : QString());
    }
    // After a kill, whether SQLite has a journal to roll back depends on the synchronous level, but the outcome does not.
    if (mark.uncommittedRows > 0 && event.kind == EventKind::FileRead) {
        return mark.uncommittedRows == 1 ? TimelineText::tr("1 row never committed")
                                         : TimelineText::tr("%1 rows never committed").arg(mark.uncommittedRows);
    }
    if (mark.uncommittedRows > 0)
        return TimelineText::tr("rolled back");
    const bool isStart = event.kind == EventKind::RunStarted;
    QString reason = shortLabels(event, model.experiment()).value(0);
    if (!event.intact || (isStart && event.error) || (event.changes && event.changes->rows.damage.any()))
        reason = TimelineText::tr("corrupt");
    else if (event.cut && event.changes && !event.changes->rows.changesCounted() && !event.changes->rows.outboxRemoved.isEmpty())
        return TimelineText::tr("outbox change lost");
    if (!event.changes || !event.intact)
        return reason.isEmpty() ? rowCountsLabel(model, mark.event, row) : reason;
    const QString counts = rowCountsLabel(model, mark.event, row);
    return reason.isEmpty() ? counts : changeLabel(reason, counts);
}

QString serviceLabel(const TimelineModel &model, const Event &event)
{
    if (event.kind == EventKind::RecordsDeleted || event.kind == EventKind::RecordsPurged)
        return event.kind == EventKind::RecordsPurged ? TimelineText::tr("keys expired") : TimelineText::tr("cache cleared");
    if (event.kind == EventKind::CallAnswered && model.experiment().service == ServiceFate::Down)
        return TimelineText::tr("connection refused");
    if (event.kind == EventKind::ServiceEnded && event.outside) {
        if (!event.outside->mailOrigins.isEmpty())
            return TimelineText::tr("email sent, then killed");
        if (!event.outside->chargeOrigins.isEmpty())
            return TimelineText::tr("charge made, then killed");
    }
    if (event.kind == EventKind::ServiceEnded && event.call)
        return TimelineText::tr("killed during the call");
    return shortLabels(event, model.experiment()).value(0);
}

} // namespace

QString markLabel(const TimelineModel &model, const Mark &mark, bool isOneLine, int row)
{
    const Event &event = model.event(mark.event);
    switch (mark.kind) {
    case Mark::Kind::Send:
        if (mark.isReply)
            return stepLine(model.experiment().design, Step::Reply);
        return requestLabel(model, event);
    case Mark::Kind::Arrive: return mark.isReply ? replyLabel(model, event) : requestLabel(model, event);
    case Mark::Kind::Lost:
        return mark.isReply     ? replyLabel(model, event)
               : event.powerCut ? TimelineText::tr("queued request lost")
                                : TimelineText::tr("request lost");
    case Mark::Kind::NoReply: return model.isQueue() ? TimelineText::tr("no ack") : TimelineText::tr("no reply");
    case Mark::Kind::Step: return stepMarkLabel(mark, isOneLine);
    case Mark::Kind::Wait: return TimelineText::tr("waits for the lock");
    case Mark::Kind::PowerCut:
    case Mark::Kind::Death: return shortLabels(event, model.experiment()).constLast();
    case Mark::Kind::ClientNote:
        if (event.kind == EventKind::MessageHeld)
            return event.reply ? TimelineText::tr("reply delayed") : TimelineText::tr("request delayed");
        if (event.kind == EventKind::MessageDoubled)
            return event.reply ? TimelineText::tr("reply duplicated") : TimelineText::tr("request duplicated");
        return shortLabels(event, model.experiment()).constLast();
    case Mark::Kind::NeverRetries:
        return model.isQueue() ? TimelineText::tr("has its ack, no automatic redelivery")
                               : TimelineText::tr("has its reply, no automatic retry");
    case Mark::Kind::State: return stateLabel(model, mark, row);
    case Mark::Kind::Service: return serviceLabel(model, event);
    }
    return {};
}

QString replyLabel(const TimelineModel &model, const Event &event)
{
    const bool isAck = model.isQueue() && event.reply->acknowledges();
    if (event.lost)
        return isAck ? TimelineText::tr("ack lost") : TimelineText::tr("reply lost");
    const QString text = isAck ? TimelineText::tr("ack") : event.reply->text();
    return event.late ? TimelineText::tr("%1, late").arg(text) : text;
}

QString foldedStepsLabel(const QList<Step> &steps)
{
    QList<std::pair<QString, int>> verbs;
    for (const Step step : steps) {
        const QString label = stepLine(step), first = label.section(u' ', 0, 0);
        const bool isSql = std::ranges::all_of(first, [](QChar letter) { return letter.isUpper(); });
        const QString verb = isSql ? first : label;
        if (!verbs.isEmpty() && verbs.constLast().first == verb)
            ++verbs.last().second;
        else
            verbs.append({verb, 1});
    }
    QString label;
    for (qsizetype i = 0; i < verbs.size(); ++i) {
        if (i > 0)
            label += i == (verbs.size() + 1) / 2 ? QStringLiteral("\n") : QStringLiteral(", ");
        label += verbs[i].second > 1 ? QStringLiteral("%1 (%2)").arg(verbs[i].first).arg(verbs[i].second) : verbs[i].first;
    }
    return label;
}

QString effectLabel(const TimelineModel &model, const Mark &mark, int row)
{
    const Event &event = model.event(mark.effect);
    if (event.kind == EventKind::CallAnswered)
        return serviceLabel(model, event);
    if (!event.changes || event.changes->rows.isEmpty())
        return mark.step == Step::SetValue ? TimelineText::tr("same value") : TimelineText::tr("committed");
    const TableChanges &rows = event.changes->rows;
    if (mark.step == Step::MarkSent)
        return TimelineText::tr("marked as sent");
    if (!rows.jobsAdded.isEmpty() && model.experiment().designOfTry(mark.tryNo).steps.contains(Step::SetValue))
        return TimelineText::tr("value “%1”").arg(inOneLine(rows.jobsAdded.constLast().payload, kMaxUserText));
    return rowCountsLabel(model, mark.effect, row);
}

QString commitSyncLabel(CommitSync sync)
{
    switch (sync) {
    case CommitSync::Synced: return TimelineText::tr("write, fsync");
    case CommitSync::LastSyncMissing: return TimelineText::tr("last fsync missing");
    case CommitSync::NotSynced: return TimelineText::tr("write, no fsync");
    case CommitSync::Unknown: break;
    }
    return {};
}

QString pauseLabel(qint64 ms)
{
    const qint64 unit = ms < 600'000 ? 1000 : 60'000;
    return TimelineText::tr("%1 later").arg(durationText((ms + unit / 2) / unit * unit));
}

QString clockMoveLabel(qint64 ms)
{
    return (ms < 0 ? TimelineText::tr("clock back %1") : TimelineText::tr("clock forward %1")).arg(durationText(qAbs(ms)));
}

QString clientTitle(const TimelineModel &model, int client)
{
    if (!model.experiment().namesClients())
        return model.isQueue() ? TimelineText::tr("queue") : TimelineText::tr("client");
    return (model.isQueue() ? TimelineText::tr("queue %1") : TimelineText::tr("client %1")).arg(client + 1);
}

} // namespace retrylab
