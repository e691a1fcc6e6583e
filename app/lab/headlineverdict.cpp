// The end of a run in words that a class can repeat.
#include "lab/headlineparts.h"

#include <algorithm>
#include <numeric>

namespace retrylab {

namespace {

using Text = std::pair<QString, QString>;

Text once(const Moment &now, const Evidence &e)
{
    const bool askedAgain = now.clients().constFirst().tryNo > 1;
    const QString again = askedAgain ? HeadlineText::tr("The client asked again, and there is only one.") : QString();
    if (e.wantsMail && e.mails == 0)
        return {HeadlineText::tr("1 request, 1 job. The mail still waits in the outbox."), {}};
    if (e.wantsMail)
        return {HeadlineText::tr("1 request, 1 mail: sent once."), again};
    if (!e.wantsCharge && e.items > 1)
        return {HeadlineText::tr("1 request, %1 items: each done once.").arg(e.items), again};
    if (!e.wantsCharge)
        return {HeadlineText::tr("1 request, 1 job: done once."), again};
    if (now.charges().size() > now.chargeCount())
        return {HeadlineText::tr("1 request, 1 charge kept. The other was paid back."), {}};
    return {HeadlineText::tr("1 request, 1 charge: made once."), again};
}

/// Why the last job was stored although there was one: by what its own try did.
QString whyAgain(const Moment &now)
{
    const Moment::Job *last = now.lastJobOf(now.clients().constFirst().request);
    if (!last || last->origin.worker < 0 || last->origin.found == true)
        return {};
    const int deleted = now.forgottenAt(now.clients().constFirst().request);
    if (last->origin.found && deleted > 0 && deleted < last->seenAt)
        return HeadlineText::tr("The record had been deleted, so the server did the job again.");
    return last->origin.found ? HeadlineText::tr("The server found no record, so it did the job again.")
                              : HeadlineText::tr("The server never looked for a record.");
}

Text duplicate(const Moment &now, const Evidence &e)
{
    const auto &kill = now.kill();
    const auto text = [](qint64 count, const QString &twice, const QString &more) {
        return count == 2 ? twice : more.arg(count);
    };
    switch (decisive(e).what) {
    case Counted::Mails:
        return {text(e.mails, HeadlineText::tr("1 request, 2 mails: sent twice."),
                     HeadlineText::tr("1 request, %1 mails: sent %1 times.")),
                kill && kill->mails > 0 ? HeadlineText::tr("It had been done once before the kill.") : QString()};
    case Counted::Charges:
        return {text(e.charges, HeadlineText::tr("1 request, 2 charges: charged twice."),
                     HeadlineText::tr("1 request, %1 charges: charged %1 times.")),
                kill && kill->charges > 0 ? HeadlineText::tr("It had been done once before the kill.") : QString()};
    case Counted::Jobs: break;
    }
    if (e.items > 1)
        return {HeadlineText::tr("1 request: %1 of its %2 items done more than once.").arg(e.itemsRepeated).arg(e.items),
                whyAgain(now)};
    return {
        text(e.jobs, HeadlineText::tr("1 request, 2 jobs: done twice."), HeadlineText::tr("1 request, %1 jobs: done %1 times.")),
        whyAgain(now)};
}

Text lost(const Evidence &e)
{
    const QString told = e.acknowledged ? HeadlineText::tr("The client was told that all is done.")
                                        : HeadlineText::tr("The record says “in progress”, but nobody works on it.");
    switch (decisive(e).what) {
    case Counted::Mails: return {HeadlineText::tr("1 request, 0 mails: lost."), told};
    case Counted::Charges: return {HeadlineText::tr("1 request, 0 charges: lost."), told};
    case Counted::Jobs: break;
    }
    if (e.itemsMissing > 0)
        return {HeadlineText::tr("1 request: %1 of its %2 items lost.").arg(e.itemsMissing).arg(e.items), told};
    return {HeadlineText::tr("1 request, 0 jobs: lost."), told};
}

Text half(const Evidence &e)
{
    if (e.inProgress > 0)
        return {HeadlineText::tr("Half done: the record still says “in progress”."), {}};
    if (e.itemsMissing > 0)
        return {HeadlineText::tr("Half done: %1 of its %2 items.").arg(e.items - e.itemsMissing).arg(e.items), {}};
    if (e.jobs == 0 && e.mails > 0)
        return {HeadlineText::tr("Half done: a mail, but no job."), {}};
    if (e.jobs == 0 && e.charges > 0)
        return {HeadlineText::tr("Half done: a charge, but no job."), {}};
    if (e.jobs > 0 && e.records == 0)
        return {HeadlineText::tr("Half done: a job, but no record."), HeadlineText::tr("Ask again, and it could be done twice.")};
    if (e.jobs == 0)
        return {HeadlineText::tr("Half done: a record, but no job."), {}};
    return {e.wantsMail ? HeadlineText::tr("Half done: a job, but no mail.")
                        : HeadlineText::tr("Half done: a job, but no charge."),
            {}};
}

Text ofOne(const Moment &now, const Evidence &e, Verdict verdict)
{
    switch (verdict) {
    case Verdict::Once: return once(now, e);
    case Verdict::Duplicate: return duplicate(now, e);
    case Verdict::Lost: return lost(e);
    case Verdict::Half: return half(e);
    case Verdict::Nothing: return {HeadlineText::tr("Nothing was done. It is safe to ask again."), {}};
    case Verdict::Corrupt: break;
    }
    return {HeadlineText::tr("The lab file is damaged."), {}};
}

QString ofMany(const Evidence &worst, Verdict verdict, int count, int all)
{
    const Counted fault = decisive(worst).what;
    const auto text = [&]() -> QString {
        switch (verdict) {
        case Verdict::Once: return HeadlineText::tr("%2 requests, each done once.");
        case Verdict::Duplicate:
            return fault == Counted::Mails     ? HeadlineText::tr("%1 of %2 requests: mail sent more than once.")
                   : fault == Counted::Charges ? HeadlineText::tr("%1 of %2 requests: charged more than once.")
                                               : HeadlineText::tr("%1 of %2 requests: done more than once.");
        case Verdict::Lost:
            return fault == Counted::Mails     ? HeadlineText::tr("%1 of %2 requests: mail lost.")
                   : fault == Counted::Charges ? HeadlineText::tr("%1 of %2 requests: charge lost.")
                                               : HeadlineText::tr("%1 of %2 requests: job lost.");
        case Verdict::Half: return HeadlineText::tr("%1 of %2 requests: only half done.");
        case Verdict::Nothing: return HeadlineText::tr("%1 of %2 requests: not done.");
        case Verdict::Corrupt: break;
        }
        return HeadlineText::tr("The lab file is damaged.");
    };
    return text().replace(QStringLiteral("%1"), QString::number(count)).replace(QStringLiteral("%2"), QString::number(all));
}

/// After a power cut, a client asks again that had been told that its job is done: in earnest it would not.
bool hadItsAnswer(const Moment &now)
{
    const auto &cut = now.experiment().powerCut;
    const Event *start = now.start() ? &*now.start() : nullptr;
    return cut && start && start->changes && cut->request <= cut->acknowledged && start->changes->rows.counts.jobs < cut->request;
}

} // namespace

Headline headlineOfVerdict(const Moment &now)
{
    const Evidence worst = now.worstEvidence();
    const Verdict verdict = now.verdict();
    const auto endings = now.endings();
    const int all = std::accumulate(endings.begin(), endings.end(), 0);
    Text text = all < 2 ? ofOne(now, worst, verdict) : Text{ofMany(worst, verdict, endings[std::size_t(verdict)], all), {}};
    if (verdict == Verdict::Once && hadItsAnswer(now))
        text.second = HeadlineText::tr(
            "But its client had an answer before the power cut. If it does not ask again, the job is lost.");
    const auto &onTheWay = now.onTheWay();
    if (std::any_of(onTheWay.begin(), onTheWay.end(), [](const Moment::OnItsWay &one) { return one.isHeld; }))
        text.second = HeadlineText::tr("A message is still held back. Let it arrive, and see.");
    return {Headline::Kind::Verdict, text.first, text.second, verdict};
}

} // namespace retrylab
