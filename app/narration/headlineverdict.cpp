// The headline for the end of a run.
#include "narration/headlineparts.h"

#include "history/runfacts.h"
#include "narration/powercuttext.h"

#include <algorithm>
#include <numeric>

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

Text once(const Moment &now, const Evidence &e)
{
    const bool askedAgain = now.clients().constFirst().tryNo > 1;
    const QString again = askedAgain ? unlessQueue(now, HeadlineText::tr("The client retried without causing a duplicate."),
                                                   HeadlineText::tr("The redelivery caused no duplicate."))
                                     : QString();
    if (e.wantsMail && e.mails == 0)
        return {HeadlineText::tr("1 request, 1 job. The email is still in the outbox."), {}};
    if (e.wantsMail)
        return {HeadlineText::tr("1 request, 1 email: sent once."), again};
    if (!e.wantsCharge && e.items > 1)
        return {HeadlineText::tr("1 request, %1 items: each done once.").arg(e.items), again};
    if (!e.wantsCharge)
        return {HeadlineText::tr("1 request, 1 job: done once."), again};
    if (const int refunds = correctionsOf(now).refunds; refunds > 0)
        return {HeadlineText::tr("1 request, %1 charges, %2 refunded.").arg(e.charges + refunds).arg(refunds), {}};
    return {HeadlineText::tr("1 request, 1 charge: charged once."), again};
}

/// Another attempt was between its own lookup and its reply while the attempt that stored this job was, too.
bool wasRace(std::span<const Event> events, const Moment &now, const Origin &last)
{
    // First and last event of an attempt's work after a lookup that found nothing.
    const auto windowOf = [&](const Origin &attempt) {
        const QList<Step> &steps = now.experiment().designOfTry(attempt.tryNo).steps;
        std::pair<std::size_t, std::size_t> window{events.size(), 0};
        for (std::size_t i = 0; i < events.size(); ++i) {
            const Event &event = events[i];
            if (event.kind != EventKind::StepDone || event.worker != attempt.worker || event.client != attempt.client ||
                event.tryNo != attempt.tryNo)
                continue;
            if (event.facts->found == false)
                window.first = std::min(window.first, i);
            if (steps.value(event.step) != Step::Reply)
                window.second = i;
        }
        return window;
    };
    const auto own = windowOf(last);
    return std::ranges::any_of(now.jobs(), [&](const Moment::Job &job) {
        if (job.origin.worker == last.worker || job.origin.rid != last.rid || job.origin.found != false)
            return false;
        const auto other = windowOf(job.origin);
        return other.first < own.second && own.first < other.second;
    });
}

/// Explains the duplicate job from the steps of the attempt that inserted it.
QString duplicateCause(std::span<const Event> events, const Moment &now)
{
    const Moment::Job *last = now.lastJobOf(now.clients().constFirst().request);
    if (!last || last->origin.worker < 0 || last->origin.found == true)
        return {};
    const int deleted = now.forgottenAt(now.clients().constFirst().request);
    if (last->origin.found && deleted > 0 && deleted < last->seenAt)
        return unlessQueue(now, HeadlineText::tr("The record had been deleted, so the server repeated the job."),
                           HeadlineText::tr("The inbox record had been deleted, so the consumer repeated the job."));
    if (last->origin.found && wasRace(events, now, last->origin))
        return HeadlineText::tr("Race condition: two workers passed the lookup before either had finished.");
    return last->origin.found
               ? HeadlineText::tr("The lookup found no record, so the job was repeated.")
               : unlessQueue(now, HeadlineText::tr("The server never checked for a record."),
                             HeadlineText::tr("The message was delivered again, and the consumer has no inbox to detect that."));
}

Text duplicate(std::span<const Event> events, const Moment &now, const Evidence &e)
{
    const auto &kill = now.kill();
    const auto earlierRunLeftNone = [](const auto &rows) { return rows.isEmpty() || rows.constFirst().seenAt > 1; };
    const auto text = [](qint64 count, const QString &twice, const QString &more) {
        return count == 2 ? twice : more.arg(count);
    };
    switch (decisive(e).what) {
    case Counted::Mails:
        return {text(e.mails, HeadlineText::tr("1 request, 2 emails: sent twice."),
                     HeadlineText::tr("1 request, %1 emails: sent %1 times.")),
                kill && kill->mails > 0 && (kill->mailSent || earlierRunLeftNone(now.mails()))
                    ? HeadlineText::tr("The first attempt took effect before the kill.")
                    : QString()};
    case Counted::Charges:
        return {text(e.charges, HeadlineText::tr("1 request, 2 charges: charged twice."),
                     HeadlineText::tr("1 request, %1 charges: charged %1 times.")),
                kill && kill->charges > 0 && (kill->charged || earlierRunLeftNone(now.charges()))
                    ? HeadlineText::tr("The first attempt took effect before the kill.")
                    : QString()};
    case Counted::Jobs: break;
    }
    if (e.items > 1)
        return {HeadlineText::tr("1 request: %1 of %2 items duplicated.").arg(e.itemsRepeated).arg(e.items),
                duplicateCause(events, now)};
    return {
        text(e.jobs, HeadlineText::tr("1 request, 2 jobs: done twice."), HeadlineText::tr("1 request, %1 jobs: done %1 times.")),
        duplicateCause(events, now)};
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
    if (e.jobs == 0)
        return {HeadlineText::tr("Half done: a record, but no job."), {}};
    if (e.records > 1)
        return {HeadlineText::tr("1 request, 1 job, but %1 records.").arg(e.records), {}};
    return {e.wantsMail && e.mails + e.unsent == 0 ? HeadlineText::tr("Half done: a job, but no email.")
                                                   : HeadlineText::tr("Half done: a job, but no charge."),
            {}};
}

Text ofOne(std::span<const Event> events, const Moment &now, const Evidence &e, Verdict verdict)
{
    switch (verdict) {
    case Verdict::Once: return once(now, e);
    case Verdict::Duplicate: return duplicate(events, now, e);
    case Verdict::Lost: return lost(now, e);
    case Verdict::Half: return half(now, e);
    case Verdict::Nothing: return {HeadlineText::tr("1 request, 0 jobs: not done."), {}};
    case Verdict::Corrupt: break;
    }
    return {HeadlineText::tr("The lab file is corrupt."), {}};
}

QString ofMany(const Evidence &worst, Verdict verdict, int count, int all)
{
    const Counted fault = decisive(worst).what;
    const auto text = [&]() -> QString {
        switch (verdict) {
        case Verdict::Once: return HeadlineText::tr("%2 requests, each done once.");
        case Verdict::Duplicate:
            return fault == Counted::Mails     ? HeadlineText::tr("%1 of %2 requests: email sent more than once.")
                   : fault == Counted::Charges ? HeadlineText::tr("%1 of %2 requests: charged more than once.")
                                               : HeadlineText::tr("%1 of %2 requests: done more than once.");
        case Verdict::Lost:
            return fault == Counted::Mails     ? HeadlineText::tr("%1 of %2 requests: email lost.")
                   : fault == Counted::Charges ? HeadlineText::tr("%1 of %2 requests: charge lost.")
                                               : HeadlineText::tr("%1 of %2 requests: job lost.");
        case Verdict::Half: return HeadlineText::tr("%1 of %2 requests: only half done.");
        case Verdict::Nothing: return HeadlineText::tr("%1 of %2 requests: not done.");
        case Verdict::Corrupt: break;
        }
        return HeadlineText::tr("The lab file is corrupt.");
    };
    return text().replace(QStringLiteral("%1"), QString::number(count)).replace(QStringLiteral("%2"), QString::number(all));
}

/// After a power cut, the lab retries even an acknowledged request, which a real client would not.
bool wasAcknowledgedBeforeCut(const Moment &now)
{
    const auto &cut = now.experiment().powerCut;
    const Event *start = now.start() ? &*now.start() : nullptr;
    return cut && start && start->changes && cut->request <= cut->acknowledged && start->changes->rows.counts.jobs < cut->request;
}

/// A caveat to the verdict "once"; empty if there is none.
QString caveatOfOnce(const Moment &now)
{
    if (wasAcknowledgedBeforeCut(now))
        return HeadlineText::tr("But the client got a reply before the power cut. If it does not retry, the job is lost.");
    const auto gaveUp = [](const Moment::Client &client) {
        return client.state == Moment::Client::State::GaveUp && !(client.reply && client.reply->isFinal());
    };
    if (std::ranges::any_of(now.clients(), gaveUp))
        return unlessQueue(now, HeadlineText::tr("But a client gave up without receiving the result."),
                           HeadlineText::tr("But the queue stopped redelivering without receiving an ack."));
    if (!hadFault(now) && !hadRetry(now))
        return HeadlineText::tr("No process was killed, so this run does not test recovery.");
    return {};
}

} // namespace

Headline headlineOfVerdict(std::span<const Event> events, const Moment &now)
{
    if (isVerdictUncertain(now)) {
        return {Headline::Kind::Verdict, HeadlineText::tr("No verdict: an earlier run left matching rows."),
                HeadlineText::tr("They have no request ID, so they may be duplicates. Empty the tables and run again.")};
    }
    const Evidence worst = now.worstEvidence();
    const Verdict verdict = now.verdict();
    const auto endings = now.endings();
    const int all = std::accumulate(endings.begin(), endings.end(), 0);
    Text text = all < 2 ? ofOne(events, now, worst, verdict)
                        : Text{ofMany(worst, verdict, endings[std::size_t(verdict)], all), {}};
    if (!isBad(verdict) && correctionsOf(now).any()) // No verdict sign: the design did not produce this result.
        return {Headline::Kind::Verdict, text.first, HeadlineText::tr("Not safe: reconciliation had to correct the charges.")};
    if (const QString caveat = verdict == Verdict::Once ? caveatOfOnce(now) : QString(); !caveat.isEmpty())
        text.second = caveat;
    if (!isBad(verdict) && wasRejected(now, ReplyKind::Expired))
        text.second = HeadlineText::tr("EXPIRED: the request is too old. Rejected.");
    if (!isBad(verdict) && wasRejected(now, ReplyKind::PayloadConflict))
        text = {HeadlineText::tr("Payload conflict: same ID, different payload. Rejected."), text.first};
    if (now.cut()) {
        if (verdict == Verdict::Corrupt)
            text.first = HeadlineText::tr("The simulated copy is corrupt after the restart.");
        else if (all < 2 && verdict == Verdict::Lost && worst.acknowledged && worst.jobs == 0)
            text.first = unlessQueue(now, HeadlineText::tr("The client was told “done”, but the job is lost."),
                                     HeadlineText::tr("The queue received the ack, but the job is lost."));
        text.second = cutSummary(now);
    }
    if (hasDelayedMessage(now))
        text.second = HeadlineText::tr("A message is still delayed. Deliver it to see the effect.");
    return {Headline::Kind::Verdict, text.first, text.second, verdict};
}

} // namespace retrylab
