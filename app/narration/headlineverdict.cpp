// The headline for the end of a run.
#include "model/history/moment.h"
#include "model/history/safety.h"
#include "narration/headlineparts.h"

#include "model/history/runfacts.h"
#include "narration/harmtext.h"

#include <algorithm>

namespace retrylab {

namespace {

QString once(const Moment &now, const RequestAssessment &request)
{
    const Evidence &e = request.evidence;
    if (e.wantsMail && e.mails == 0)
        return HeadlineText::tr("1 request, 1 job. The email is still in the outbox.");
    if (e.wantsMail)
        return HeadlineText::tr("1 request, 1 email: delivered once.");
    if (!e.wantsCharge && e.items > 1)
        return HeadlineText::tr("1 request, %1 items: each done once.").arg(e.items);
    if (!e.wantsCharge && now.experiment().design.steps.contains(Step::SetValue))
        return HeadlineText::tr("1 request, 1 value: no duplicate.");
    if (!e.wantsCharge)
        return request.verdict() == Verdict::OnceNoRecord ? HeadlineText::tr("1 request, 1 job: done once, no record.")
                                                          : HeadlineText::tr("1 request, 1 job: done once.");
    if (request.refunds > 0)
        return HeadlineText::tr("1 request, %1 charges, %2 of them refunded.")
            .arg(e.charges + request.refunds)
            .arg(request.refunds);
    return HeadlineText::tr("1 request, 1 charge: charged once.");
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

QString lost(const Evidence &e)
{
    switch (decisive(e).what) {
    case Counted::Mails: return HeadlineText::tr("1 request, 0 emails: lost.");
    case Counted::Charges: return HeadlineText::tr("1 request, 0 charges: lost.");
    case Counted::Jobs: break;
    }
    if (e.itemsMissing > 0)
        return HeadlineText::tr("1 request: %1 of %2 items lost.").arg(e.itemsMissing).arg(e.items);
    return HeadlineText::tr("1 request, 0 jobs: lost.");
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

QString ofOne(const Moment &now, const RequestAssessment &request)
{
    if (request.harms().size() > 1 || (request.evidence.items > 1 && repeatedEffects(request.evidence).size() > 1))
        return HeadlineText::tr("1 request: %1.").arg(harmedEffectsText(request));
    switch (request.verdict()) {
    case Verdict::Once:
    case Verdict::OnceNoRecord: return once(now, request);
    case Verdict::ReusedId: return HeadlineText::tr("Reused ID accepted: same ID, different payload.");
    case Verdict::Duplicate: return duplicate(request.evidence);
    case Verdict::Lost: return lost(request.evidence);
    case Verdict::Half: return half(request.evidence);
    case Verdict::Nothing:
        return request.evidence.robbed ? HeadlineText::tr("1 request, 0 jobs: deleted by another program.")
                                       : HeadlineText::tr("1 request, 0 jobs: not done.");
    case Verdict::Corrupt: break;
    }
    return HeadlineText::tr("The database is corrupt.");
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

/// Whether the power cut explains the verdict. It does not once something else has changed the result.
bool isResultOfCut(const Moment &now)
{
    if (!now.cutResults().isRunExtended() || now.verdict() == Verdict::Corrupt)
        return true;
    const QList<CauseCount> causes = now.assessment().causeCounts();
    return causes.size() == 1 && causes.constFirst().kind == CauseKind::CommitLost;
}

QString outcomeText(const Moment &now, const Judgement &judgement)
{
    const Assessment &run = now.assessment();
    const RequestAssessment worst = run.worst();
    const bool isOne = run.judgedCount() < 2, isOfCut = now.cut() && isResultOfCut(now);
    const bool isLostInCut = isOfCut && isOne && worst.harms() == QList{Verdict::Lost};
    if (isOfCut && judgement.verdict == Verdict::Corrupt)
        return HeadlineText::tr("The simulated copy is corrupt after the restart.");
    if (isLostInCut && worst.causes.size() > 1) // They concern different effects.
        return HeadlineText::tr("1 request: %1.").arg(harmedEffectsText(worst));
    if (isLostInCut && worst.evidence.acknowledged && worst.evidence.jobs == 0)
        return now.experiment().design.isQueue() ? HeadlineText::tr("The queue received the ack, but the job is lost.")
                                                 : HeadlineText::tr("The client was told “done”, but the job is lost.");
    return isOne ? ofOne(now, worst) : ofMany(run);
}

QString verdictText(const Moment &end, const Judgement &judgement)
{
    const auto wasJustRefused = [&end](const Moment::Client &client) {
        return end.assessment().of(client.request).isCorrectlyRefused();
    };
    if (judgement.qualifier == Qualifier::Uncertain)
        return HeadlineText::tr("No verdict: an earlier run left matching rows.");
    if (judgement.qualifier == Qualifier::FaultMissed) {
        const bool hadOtherKill = hasMissedKillPoint(end) && end.kill() && end.kill()->byHand;
        return hadOtherKill ? HeadlineText::tr("The kill point was not tested.") : HeadlineText::tr("Not tested.");
    }
    if (isBad(judgement.verdict))
        return outcomeText(end, judgement);
    if (judgement.qualifier != Qualifier::Repaired && std::ranges::any_of(end.clients(), wasJustRefused))
        return HeadlineText::tr("Payload conflict: same ID, different payload. Rejected.");
    if (hasDelayedMessage(end) && judgement.qualifier == Qualifier::Pending)
        return HeadlineText::tr("No duplicate so far.");
    return outcomeText(end, judgement);
}

} // namespace

Headline headlineOfVerdict(const Moment &end)
{
    const Judgement judgement = judgementOf(end);
    return {Headline::Kind::Verdict, verdictText(end, judgement), {}, judgement};
}

} // namespace retrylab
