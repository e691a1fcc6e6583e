// The headline for the end of a run.
#include "model/history/moment.h"
#include "model/history/safety.h"
#include "narration/headlineparts.h"

#include "model/history/runfacts.h"
#include "narration/harmtext.h"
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
    if (request.verdict() == Verdict::OnceNoRecord && !request.wasRetried)
        return HeadlineText::tr("The database has no record of it.");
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
        return {
            HeadlineText::tr("1 request, %1 charges, %2 of them refunded.").arg(e.charges + request.refunds).arg(request.refunds),
            {}};
    return {HeadlineText::tr("1 request, 1 charge: charged once."), detail};
}

QString duplicate(const Evidence &e)
{
    const Count count = decisive(e);
    const auto text = [&count](const QString &twice, const QString &more) {
        return count.number == 2 ? twice : more.arg(count.number);
    };
    if (repeatedEffects(e).size() > 1 && e.items < 2)
        return HeadlineText::tr("1 request, %1: duplicated.").arg(repeatedEffectsText(e));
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
                         : e.isWedged() ? HeadlineText::tr("The record is “in progress”, but no worker is handling it.")
                                        : QString();
    switch (decisive(e).what) {
    case Counted::Mails: return {HeadlineText::tr("1 request, 0 emails: lost."), told};
    case Counted::Charges: return {HeadlineText::tr("1 request, 0 charges: lost."), told};
    case Counted::Jobs: break;
    }
    if (e.itemsMissing > 0)
        return {HeadlineText::tr("1 request: %1 of %2 items lost.").arg(e.itemsMissing).arg(e.items), told};
    return {HeadlineText::tr("1 request, 0 jobs: lost."), told};
}

QString half(const Evidence &e)
{
    if (e.inProgress > 0)
        return HeadlineText::tr("Half done: the record still says “in progress”.");
    if (e.itemsMissing > 0)
        return HeadlineText::tr("Half done: %1 of %2 items.").arg(e.items - e.itemsMissing).arg(e.items);
    if (e.jobs == 0 && e.mails > 0)
        return HeadlineText::tr("Half done: an email, but no job.");
    if (e.jobs == 0 && e.charges > 0)
        return HeadlineText::tr("Half done: a charge, but no job.");
    if (e.jobs > 0 && e.records == 0)
        return HeadlineText::tr("Half done: a job, but no record.");
    if (e.jobs == 0 && e.elsewhere > 0)
        return HeadlineText::tr("Half done: a cached key, but no job.");
    if (e.jobs == 0)
        return HeadlineText::tr("Half done: a record, but no job.");
    if (e.records > 1)
        return HeadlineText::tr("1 request, 1 job, but %1 records.").arg(e.records);
    return missingEffects(e).contains(Counted::Mails) ? HeadlineText::tr("Half done: a job, but no email.")
                                                      : HeadlineText::tr("Half done: a job, but no charge.");
}

Text ofOne(const Moment &now, const RequestAssessment &request)
{
    if (request.harms().size() > 1 || (request.evidence.items > 1 && repeatedEffects(request.evidence).size() > 1))
        return {HeadlineText::tr("1 request: %1.").arg(harmedEffectsText(request)), {}};
    switch (request.verdict()) {
    case Verdict::Once:
    case Verdict::OnceNoRecord: return once(now, request);
    case Verdict::ReusedId: return {HeadlineText::tr("Reused ID accepted: same ID, different payload."), {}};
    case Verdict::Duplicate: return {duplicate(request.evidence), {}};
    case Verdict::Lost: return lost(now, request.evidence);
    case Verdict::Half: return {half(request.evidence), {}};
    case Verdict::Nothing:
        return {request.evidence.robbed ? HeadlineText::tr("1 request, 0 jobs: deleted by another program.")
                                        : HeadlineText::tr("1 request, 0 jobs: not done."),
                {}};
    case Verdict::Corrupt: break;
    }
    return {HeadlineText::tr("The database is corrupt."), {}};
}

QString ofMany(const Assessment &run)
{
    const Verdict verdict = run.verdict();
    const int all = run.judgedCount();
    if (const QStringList kinds = outcomeCounts(run); kinds.size() > 1)
        return HeadlineText::tr("%1 requests: %2.").arg(all).arg(kinds.join(QStringLiteral(", ")));
    if (run.awaitingRelay() > 0 && verdict != Verdict::Corrupt)
        return HeadlineText::tr("%1 of %2 requests: email still in the outbox.").arg(run.awaitingRelay()).arg(all);
    const int count = run.count(verdict);
    const Counted first = decisive(run.worst().evidence).what;
    const bool isMixed = std::ranges::any_of(run.requests(), [&](const RequestAssessment &one) {
        return isBad(verdict) && one.verdict() == verdict && decisive(one.evidence).what != first;
    });
    const bool areOverwritten = std::ranges::all_of(
        run.requests(), [](const RequestAssessment &one) { return one.verdict() != Verdict::Lost || one.evidence.undone; });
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
            return areOverwritten              ? HeadlineText::tr("%1 of %2 requests: value lost to an older write.")
                   : fault == Counted::Mails   ? HeadlineText::tr("%1 of %2 requests: email lost.")
                   : fault == Counted::Charges ? HeadlineText::tr("%1 of %2 requests: charge lost.")
                   : isMixed                   ? HeadlineText::tr("%1 of %2 requests: an effect was lost.")
                                               : HeadlineText::tr("%1 of %2 requests: job lost.");
        case Verdict::ReusedId: return HeadlineText::tr("%1 of %2 requests: reused ID accepted.");
        case Verdict::Half: return HeadlineText::tr("%1 of %2 requests: only half done.");
        case Verdict::Nothing:
            return deletedByOtherProgram(run) > 0 ? HeadlineText::tr("%1 of %2 requests: deleted by another program.")
                                                  : HeadlineText::tr("%1 of %2 requests: not done.");
        case Verdict::Corrupt: break;
        }
        return HeadlineText::tr("The database is corrupt.");
    };
    return text().replace(QStringLiteral("%1"), QString::number(count)).replace(QStringLiteral("%2"), QString::number(all));
}

/// What a client was last told, if it was a final rejection; otherwise empty.
QString rejectionText(const Moment &now)
{
    for (const Moment::Client &client : now.clients()) {
        if (client.reply && client.reply->kind == ReplyKind::PayloadConflict)
            return now.assessment().of(client.by.request).isRetryRefused()
                       ? HeadlineText::tr("The retry was rejected with PAYLOAD_CONFLICT, although it had the same JSON.")
                       : HeadlineText::tr("PAYLOAD_CONFLICT: same ID, different payload. Rejected.");
    }
    return wasRejected(now, ReplyKind::Expired) ? HeadlineText::tr("EXPIRED: the request is too old. Rejected.") : QString();
}

/// What the qualifier adds to the first line; empty if nothing.
QString caveatOf(const Moment &now, Qualifier qualifier)
{
    const Assessment &run = now.assessment();
    const bool wasReconciled = run.refunds() + run.addedCharges() > 0;
    if (hasDelayedMessage(now))
        return HeadlineText::tr("A message is still delayed. Deliver it to see the effect.");
    if (wasReconciled && (qualifier == Qualifier::Repaired || run.verdict() == Verdict::Nothing))
        return HeadlineText::tr("Reconciliation had to correct the charges.");
    switch (qualifier) {
    case Qualifier::Repaired: return HeadlineText::tr("An effect was missing until a later intervention restored it.");
    case Qualifier::NoFault: return HeadlineText::tr("No process was killed, so this run does not test recovery.");
    case Qualifier::Pending: return HeadlineText::tr("Not finished: the relay gave up before the outbox was empty.");
    case Qualifier::Unanswered:
        if (!rejectionText(now).isEmpty())
            return HeadlineText::tr("A client never received its result.");
        if (!gaveUpText(now).isEmpty())
            return {}; // That sentence counts them.
        return unlessQueue(now, HeadlineText::tr("But a client gave up without receiving the result."),
                           HeadlineText::tr("But the queue stopped redelivering without receiving an ack."));
    default: return {};
    }
}

/// Whether the summary of the power cut explains the verdict. It does not once something else has changed the result.
bool isResultOfCut(const Moment &now)
{
    if (!now.cutResults().isRunExtended() || now.verdict() == Verdict::Corrupt)
        return true;
    const QList<CauseCount> causes = now.assessment().causeCounts();
    return causes.size() == 1 && causes.constFirst().kind == CauseKind::CommitLost;
}

/// Why a harmless run has several requests, or what its one request was tested with.
QString harmlessDetail(const Moment &now)
{
    const Experiment &experiment = now.experiment();
    if (!experiment.sendsOrders() && now.assessment().judgedCount() > 1 &&
        now.clients().value(0).request.scope != experiment.request.scope)
        return HeadlineText::tr("Another scope makes it another request.");
    return experiment.sharedRequest && now.clients().size() > 1 ? HeadlineText::tr("This run tested one interleaving.")
                                                                : QString();
}

/// The outcome and its explanation, without caveats.
Text outcomeText(const Moment &now, const Judgement &judgement)
{
    const Assessment &run = now.assessment();
    const RequestAssessment worst = run.worst();
    const bool isOne = run.judgedCount() < 2;
    Text text = isOne ? ofOne(now, worst) : Text{ofMany(run), {}};
    if (const QString detail = tookEffectOnce(judgement.verdict) ? harmlessDetail(now) : QString(); !detail.isEmpty())
        text.second = detail;
    if (!now.cut() || !isResultOfCut(now))
        return text;
    if (judgement.verdict == Verdict::Corrupt)
        text.first = HeadlineText::tr("The simulated copy is corrupt after the restart.");
    else if (isOne && worst.harms() == QList{Verdict::Lost} && worst.causes.size() > 1) // They concern different effects.
        text.first = HeadlineText::tr("1 request: %1.").arg(harmedEffectsText(worst));
    else if (isOne && worst.harms() == QList{Verdict::Lost} && worst.evidence.acknowledged && worst.evidence.jobs == 0)
        text.first = unlessQueue(now, HeadlineText::tr("The client was told “done”, but the job is lost."),
                                 HeadlineText::tr("The queue received the ack, but the job is lost."));
    text.second = cutSummary(now);
    return text;
}

/// A harm says nothing about a crash that never happened.
QString missedCrashText(const Moment &now)
{
    const Fault &fault = now.experiment().fault;
    if (fault.cutsPower())
        return fault.place && !now.hasLostPower() ? HeadlineText::tr("The power cut did not happen.") : QString();
    return fault.place && now.totals().kills == 0 ? HeadlineText::tr("No process was killed.") : QString();
}

} // namespace

QString untestedText(const Moment &now)
{
    switch (missedFaultOf(now)) {
    case MissedFault::RandomKill: return HeadlineText::tr("Not tested: no random kill happened.");
    case MissedFault::ScheduledFault: return HeadlineText::tr("Not tested: the run left its recorded schedule.");
    case MissedFault::PowerCut: return HeadlineText::tr("Not tested: the traffic ended before the power cut.");
    case MissedFault::LostReply: return HeadlineText::tr("Not tested: no reply was lost.");
    case MissedFault::FailedCall: return HeadlineText::tr("Not tested: no call to the service failed.");
    case MissedFault::KillPoint:
    case MissedFault::None: break;
    }
    return now.totals().killsAfterSkipping > 0 ? HeadlineText::tr("Not tested: the attempt that crashed had skipped the work.")
                                               : HeadlineText::tr("Not tested: nothing crashed at the kill point.");
}

QString gaveUpText(const Moment &now)
{
    const Experiment &experiment = now.experiment();
    const QList<RequestAssessment> &requests = now.assessment().requests();
    const auto isUnanswered = [](const Moment::Client &client) {
        return client.state == Moment::Client::State::GaveUp && !client.hasResult;
    };
    const auto withLimit = [&experiment](const QString &text) { return text.arg(experiment.policy.tries); };
    if (const auto clients = std::ranges::count_if(now.clients(), isUnanswered); requests.size() == 1 && clients > 0) {
        if (now.clients().size() == 1) {
            return withLimit(unlessQueue(now, HeadlineText::tr("The client gave up at the attempt limit (%1)."),
                                         HeadlineText::tr("The queue gave up at the delivery limit (%1).")));
        }
        return withLimit(unlessQueue(now, HeadlineText::tr("%1 of %2 clients gave up at the attempt limit (%3)."),
                                     HeadlineText::tr("%1 of %2 queues gave up at the delivery limit (%3)."))
                             .arg(clients)
                             .arg(now.clients().size()));
    }
    const auto abandoned = std::ranges::count(requests, true, &RequestAssessment::hasGivenUp);
    if (abandoned == 0)
        return {};
    const auto unhit = std::ranges::count_if(requests,
                                             [](const RequestAssessment &one) { return one.hasGivenUp && !one.wasKilled; });
    const QString count = withLimit(
        unlessQueue(now, HeadlineText::tr("Clients gave up on %L1 of %L2 requests at the attempt limit (%3)."),
                    HeadlineText::tr("%L1 of %L2 messages reached the delivery limit (%3) without an ack."))
            .arg(abandoned)
            .arg(requests.size()));
    return unhit == 0 || now.totals().kills == 0 ? count
                                                 : count + u' ' + HeadlineText::tr("Of these, %L1 had no kill.").arg(unhit);
}

Headline headlineOfVerdict(const Moment &now, const QString &cause)
{
    const Judgement judgement = judgementOf(now);
    const auto headline = [&judgement](const QString &text, const QStringList &details) {
        return Headline{Headline::Kind::Verdict, text, joinedSentences(details), judgement};
    };
    if (judgement.qualifier == Qualifier::Uncertain) {
        return headline(
            HeadlineText::tr("No verdict: an earlier run left matching rows."),
            {HeadlineText::tr("They have no request ID, so they may be duplicates. Empty the tables and run again.")});
    }
    const auto [text, explanation] = outcomeText(now, judgement);
    const QString gaveUp = now.experiment().isTraffic() ? QString() : gaveUpText(now);
    const QString caveat = joinedSentences({missedCrashText(now), caveatOf(now, judgement.qualifier), gaveUp}),
                  rejection = rejectionText(now);
    if (judgement.qualifier == Qualifier::FaultMissed)
        return headline(untestedText(now), {text, rejection, gaveUp});
    if (isBad(judgement.verdict))
        return headline(text, {cause, explanation, now.assessment().correctlyRefused() > 0 ? rejection : QString(), caveat});
    const auto wasJustRefused = [&now](const Moment::Client &client) {
        return now.assessment().of(client.request).isCorrectlyRefused();
    };
    if (judgement.qualifier != Qualifier::Repaired && std::ranges::any_of(now.clients(), wasJustRefused))
        return headline(HeadlineText::tr("Payload conflict: same ID, different payload. Rejected."), {text, caveat});
    if (hasDelayedMessage(now) && judgement.qualifier == Qualifier::Pending)
        return headline(HeadlineText::tr("No duplicate so far."), {caveat});
    const bool isExplained = (caveat.isEmpty() && rejection.isEmpty()) || (now.cut() && judgement.qualifier == Qualifier::None) ||
                             (now.cut() && hadCommittedNothingAtCut(now));
    return headline(text, {isExplained ? explanation : QString(), rejection, caveat});
}

} // namespace retrylab
