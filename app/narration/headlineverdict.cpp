// The headline for the end of a run.
#include "model/history/moment.h"
#include "model/history/safety.h"
#include "narration/headlineparts.h"

#include "model/history/runfacts.h"
#include "narration/causetext.h"
#include "narration/powercuttext.h"

#include <algorithm>

namespace retrylab {

namespace {

using Text = std::pair<QString, QString>;

/// Chooses between the usual sentence and that for a queue design.
QString unlessQueue(const Moment &now, const QString &usual, const QString &ofQueue)
{
    return now.experiment().design.isQueue() ? ofQueue : usual;
}

bool wasRejected(const Moment &now, ReplyKind kind)
{
    return std::ranges::any_of(now.clients(),
                               [kind](const Moment::Client &client) { return client.reply && client.reply->kind == kind; });
}

QString onceDetail(const Moment &now, const RequestAssessment &request)
{
    if (request.reusedId)
        return HeadlineText::tr("The ID was reused with a different payload, and only one of the two took effect.");
    if (request.verdict() == Verdict::OnceNoRecord)
        return unlessQueue(now, HeadlineText::tr("The database has no record, so a later retry could create a duplicate."),
                           HeadlineText::tr("There is no record, so a redelivery could create a duplicate."));
    if (!request.wasRetried)
        return {};
    return unlessQueue(now, HeadlineText::tr("The client retried without causing a duplicate."),
                       HeadlineText::tr("The redelivery caused no duplicate."));
}

Text once(const Moment &now, const RequestAssessment &request)
{
    const Evidence &e = request.evidence;
    const QString detail = onceDetail(now, request);
    if (e.wantsMail && e.mails == 0)
        return {HeadlineText::tr("1 request, 1 job. The email is still in the outbox."), {}};
    if (e.wantsMail)
        return {HeadlineText::tr("1 request, 1 email: delivered once."), detail};
    if (!e.wantsCharge && e.items > 1)
        return {HeadlineText::tr("1 request, %1 items: each done once.").arg(e.items), detail};
    if (!e.wantsCharge && now.experiment().design.steps.contains(Step::SetValue))
        return {HeadlineText::tr("1 request, 1 value: no duplicate."), detail};
    if (!e.wantsCharge)
        return {request.verdict() == Verdict::OnceNoRecord ? HeadlineText::tr("1 request, 1 job: done once, no record.")
                                                           : HeadlineText::tr("1 request, 1 job: done once."),
                detail};
    if (request.refunds > 0)
        return {HeadlineText::tr("1 request, %1 charges, %2 refunded.").arg(e.charges + request.refunds).arg(request.refunds),
                {}};
    return {HeadlineText::tr("1 request, 1 charge: charged once."), detail};
}

/// The most common causes of a duplicate have a sentence of their own.
QString duplicateDetail(const Moment &now, const RequestAssessment &request)
{
    if (countCauses(request.causes).size() != 1)
        return causesOf(now, now.verdict());
    const Cause &cause = request.causes.constFirst();
    if (cause.effect != Counted::Jobs) {
        const bool isKill = cause.kind == CauseKind::CrashBeforeRecord && !now.cut();
        if (isKill && cause.byRelay)
            return HeadlineText::tr("The relay sent the email and was killed before marking it as sent.");
        return isKill ? HeadlineText::tr("The first attempt took effect before the kill.") : causesOf(now, now.verdict());
    }
    switch (cause.kind) {
    case CauseKind::RecordDeleted:
        return unlessQueue(now, HeadlineText::tr("The record had been deleted, so the server repeated the job."),
                           HeadlineText::tr("The inbox record had been deleted, so the consumer repeated the job."));
    case CauseKind::Race: return HeadlineText::tr("Race condition: several workers passed the lookup before any had finished.");
    case CauseKind::RecordInMemory:
        return HeadlineText::tr("Processes do not share memory, so the lookup could not find the key.");
    case CauseKind::CrashBeforeRecord: return HeadlineText::tr("The lookup found no record, so the job was repeated.");
    case CauseKind::NoDeduplication:
        return unlessQueue(now, HeadlineText::tr("The server did not check for a record before inserting the job."),
                           HeadlineText::tr("The consumer did not check an inbox before inserting the job."));
    default: return causesOf(now, now.verdict());
    }
}

QString duplicate(const Evidence &e)
{
    const Count count = decisive(e);
    const auto text = [&count](const QString &twice, const QString &more) {
        return count.number == 2 ? twice : more.arg(count.number);
    };
    switch (count.what) {
    case Counted::Mails:
        return text(HeadlineText::tr("1 request, 2 emails: sent twice."),
                    HeadlineText::tr("1 request, %1 emails: sent %1 times."));
    case Counted::Charges:
        return text(HeadlineText::tr("1 request, 2 charges: charged twice."),
                    HeadlineText::tr("1 request, %1 charges: charged %1 times."));
    case Counted::Jobs: break;
    }
    if (e.items > 1)
        return HeadlineText::tr("1 request: %1 of %2 items duplicated.").arg(e.itemsRepeated).arg(e.items);
    return text(HeadlineText::tr("1 request, 2 jobs: done twice."), HeadlineText::tr("1 request, %1 jobs: done %1 times."));
}

Text lost(const Moment &now, const Evidence &e)
{
    const QString told = e.acknowledged ? unlessQueue(now, HeadlineText::tr("The client received a success reply."),
                                                      HeadlineText::tr("The queue received the ack, so it will not redeliver."))
                                        : HeadlineText::tr("The record is “in progress”, but no worker is handling it.");
    switch (decisive(e).what) {
    case Counted::Mails: return {HeadlineText::tr("1 request, 0 emails: lost."), told};
    case Counted::Charges: return {HeadlineText::tr("1 request, 0 charges: lost."), told};
    case Counted::Jobs: break;
    }
    if (e.itemsMissing > 0)
        return {HeadlineText::tr("1 request: %1 of %2 items lost.").arg(e.itemsMissing).arg(e.items), told};
    return {HeadlineText::tr("1 request, 0 jobs: lost."), told};
}

Text half(const Moment &now, const Evidence &e)
{
    if (e.inProgress > 0)
        return {HeadlineText::tr("Half done: the record still says “in progress”."), {}};
    if (e.itemsMissing > 0)
        return {HeadlineText::tr("Half done: %1 of %2 items.").arg(e.items - e.itemsMissing).arg(e.items), {}};
    if (e.jobs == 0 && e.mails > 0)
        return {HeadlineText::tr("Half done: an email, but no job."), {}};
    if (e.jobs == 0 && e.charges > 0)
        return {HeadlineText::tr("Half done: a charge, but no job."), {}};
    if (e.jobs > 0 && e.records == 0)
        return {HeadlineText::tr("Half done: a job, but no record."),
                unlessQueue(now, HeadlineText::tr("A retry could create a duplicate."),
                            HeadlineText::tr("A redelivery could create a duplicate."))};
    if (e.jobs == 0 && e.elsewhere > 0)
        return {HeadlineText::tr("Half done: a cached key, but no job."), {}};
    if (e.jobs == 0)
        return {HeadlineText::tr("Half done: a record, but no job."), {}};
    if (e.records > 1)
        return {HeadlineText::tr("1 request, 1 job, but %1 records.").arg(e.records), {}};
    return {e.wantsMail && e.mails + e.unsent == 0 ? HeadlineText::tr("Half done: a job, but no email.")
                                                   : HeadlineText::tr("Half done: a job, but no charge."),
            {}};
}

Text ofOne(const Moment &now, const RequestAssessment &request)
{
    switch (request.verdict()) {
    case Verdict::Once:
    case Verdict::OnceNoRecord: return once(now, request);
    case Verdict::Duplicate:
        if (request.hasMixedPayloads)
            return {HeadlineText::tr("1 request ID took effect %1 times.").arg(request.judgement.copies),
                    HeadlineText::tr("It was sent with different payloads.") + u' ' + causesOf(now, now.verdict())};
        return {duplicate(request.evidence), duplicateDetail(now, request)};
    case Verdict::Lost:
        if (request.causes.value(0).kind == CauseKind::Refunded)
            return {lost(now, request.evidence).first,
                    HeadlineText::tr("Reconciliation found no record for the charge and refunded it.")};
        return lost(now, request.evidence);
    case Verdict::Half: return half(now, request.evidence);
    case Verdict::Nothing: return {HeadlineText::tr("1 request, 0 jobs: not done."), {}};
    case Verdict::Corrupt: break;
    }
    return {HeadlineText::tr("The lab file is corrupt."), {}};
}

QString ofMany(const Assessment &run)
{
    const Verdict verdict = run.verdict();
    const int count = run.count(verdict), all = run.requestCount();
    const Counted first = decisive(run.worst().evidence).what;
    bool isMixed = false;
    for (int index = 0; index < all && !isMixed && isBad(verdict); ++index) {
        const RequestAssessment one = run.at(index);
        isMixed = one.verdict() == verdict && decisive(one.evidence).what != first;
    }
    const Counted fault = isMixed ? Counted::Jobs : first;
    const auto text = [&]() -> QString {
        switch (verdict) {
        case Verdict::Once: return HeadlineText::tr("%2 requests, each done once.");
        case Verdict::OnceNoRecord: return HeadlineText::tr("%2 requests, each done once; %1 with no record.");
        case Verdict::Duplicate:
            return fault == Counted::Mails     ? HeadlineText::tr("%1 of %2 requests: email sent more than once.")
                   : fault == Counted::Charges ? HeadlineText::tr("%1 of %2 requests: charged more than once.")
                                               : HeadlineText::tr("%1 of %2 requests: done more than once.");
        case Verdict::Lost:
            return fault == Counted::Mails     ? HeadlineText::tr("%1 of %2 requests: email lost.")
                   : fault == Counted::Charges ? HeadlineText::tr("%1 of %2 requests: charge lost.")
                   : isMixed                   ? HeadlineText::tr("%1 of %2 requests: an effect was lost.")
                                               : HeadlineText::tr("%1 of %2 requests: job lost.");
        case Verdict::Half: return HeadlineText::tr("%1 of %2 requests: only half done.");
        case Verdict::Nothing: return HeadlineText::tr("%1 of %2 requests: not done.");
        case Verdict::Corrupt: break;
        }
        return HeadlineText::tr("The lab file is corrupt.");
    };
    return text().replace(QStringLiteral("%1"), QString::number(count)).replace(QStringLiteral("%2"), QString::number(all));
}

/// A caveat to the verdict "once"; empty if there is none.
QString caveatOfOnce(const Moment &now, Qualifier qualifier)
{
    if (qualifier == Qualifier::Unanswered)
        return unlessQueue(now, HeadlineText::tr("But a client gave up without receiving the result."),
                           HeadlineText::tr("But the queue stopped redelivering without receiving an ack."));
    if (qualifier == Qualifier::NoFault)
        return HeadlineText::tr("No process was killed, so this run does not test recovery.");
    if (qualifier == Qualifier::Pending)
        return HeadlineText::tr("Not finished: the relay gave up before the outbox was empty.");
    if (now.verdict() == Verdict::Once && now.experiment().sharedRequest && now.clients().size() > 1)
        return HeadlineText::tr("This is one interleaving. Another one may fail.");
    return {};
}

/// Whether the summary of the power cut explains the verdict. It does not once something else has changed the result.
bool isResultOfCut(const Moment &now)
{
    if (!now.cutResults().isRunExtended() || now.verdict() == Verdict::Corrupt)
        return true;
    const QList<CauseCount> causes = now.assessment().causeCounts(now.verdict());
    return causes.size() == 1 && causes.constFirst().kind == CauseKind::CommitLost;
}

} // namespace

QString causesOf(const Moment &now, Verdict verdict)
{
    const QList<CauseCount> counts = now.assessment().causeCounts(verdict);
    if (counts.isEmpty())
        return {};
    return (counts.size() == 1 ? HeadlineText::tr("Cause: %1.") : HeadlineText::tr("Causes include: %1."))
        .arg(causeList(now, verdict));
}

Headline headlineOfVerdict(const Moment &now)
{
    const Assessment &run = now.assessment();
    const Judgement judgement = judgementOf(now);
    if (judgement.qualifier == Qualifier::Uncertain) {
        return {Headline::Kind::Verdict, HeadlineText::tr("No verdict: an earlier run left matching rows."),
                HeadlineText::tr("They have no request ID, so they may be duplicates. Empty the tables and run again."),
                judgement};
    }
    const RequestAssessment worst = run.worst();
    const Verdict verdict = judgement.verdict;
    const int all = run.requestCount();
    Text text = all < 2 ? ofOne(now, worst) : Text{ofMany(run), causesOf(now, now.verdict())};
    if (judgement.qualifier == Qualifier::Repaired) {
        text.second = run.refunds() + run.addedCharges() > 0
                          ? HeadlineText::tr("Not safe: reconciliation had to correct the charges.")
                          : HeadlineText::tr("Not safe: an effect was missing until a later intervention restored it.");
        return {Headline::Kind::Verdict, text.first, text.second, judgement};
    }
    if (verdict == Verdict::Nothing && run.refunds() + run.addedCharges() > 0)
        text.second = HeadlineText::tr("Reconciliation had to correct the charges.");
    if (const QString caveat = tookEffectOnce(verdict) ? caveatOfOnce(now, judgement.qualifier) : QString(); !caveat.isEmpty())
        text.second = caveat;
    if (!isBad(verdict) && wasRejected(now, ReplyKind::Expired))
        text.second = HeadlineText::tr("EXPIRED: the request is too old. Rejected.");
    if (!isBad(verdict) && wasRejected(now, ReplyKind::PayloadConflict))
        text = {HeadlineText::tr("Payload conflict: same ID, different payload. Rejected."), text.first};
    if (now.cut() && isResultOfCut(now)) {
        if (verdict == Verdict::Corrupt)
            text.first = HeadlineText::tr("The simulated copy is corrupt after the restart.");
        else if (all < 2 && verdict == Verdict::Lost && worst.evidence.acknowledged && worst.evidence.jobs == 0)
            text.first = unlessQueue(now, HeadlineText::tr("The client was told “done”, but the job is lost."),
                                     HeadlineText::tr("The queue received the ack, but the job is lost."));
        if (judgement.qualifier == Qualifier::None) // Otherwise the line says what is missing.
            text.second = cutSummary(now);
    }
    if (judgement.qualifier == Qualifier::FaultMissed)
        text = {hasMissedKillPoint(now) ? HeadlineText::tr("Not tested: the kill point was not hit.")
                                        : HeadlineText::tr("Not tested: the chosen fault did not happen."),
                text.first};
    if (judgement.qualifier == Qualifier::Pending && (all > 1 || hasDelayedMessage(now)))
        text.first = HeadlineText::tr("No duplicate so far.");
    if (hasDelayedMessage(now))
        text.second = HeadlineText::tr("A message is still delayed. Deliver it to see the effect.");
    return {Headline::Kind::Verdict, text.first, text.second, judgement};
}

} // namespace retrylab
