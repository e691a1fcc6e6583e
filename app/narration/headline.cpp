#include "model/history/moment.h"
#include "model/history/safety.h"
#include "model/history/testedcauses.h"
#include "narration/causetext.h"
#include "narration/headlineparts.h"
#include "narration/powercuttext.h"
#include "narration/why.h"

#include <algorithm>

namespace retrylab {

namespace {

QString countWithUnit(qint64 count, const QString &one, const QString &several)
{
    return count == 1 ? one : several.arg(count);
}

/// "1 job, 0 records". It leaves out the rows of earlier runs that belong to other requests.
QString countsSoFar(const Moment &now)
{
    const QList<RequestAssessment> &requests = now.assessment().requests();
    Counts rows;
    qint64 mails = 0, charges = 0;
    bool wantsMail = false, wantsCharge = false;
    for (const RequestAssessment &request : requests) {
        rows.jobs += request.rows.jobs;
        rows.records += request.rows.records;
        mails += request.evidence.mails;
        charges += request.evidence.charges;
        wantsMail |= request.evidence.wantsMail;
        wantsCharge |= request.evidence.wantsCharge;
    }
    rows.jobs = std::min(rows.jobs, now.counts().jobs); // A value that was replaced has no row any more.
    QStringList parts;
    if (const int count = now.assessment().judgedCount(); count > 1)
        parts << HeadlineText::tr("%1 requests").arg(count);
    parts << countWithUnit(rows.jobs, HeadlineText::tr("1 job"), HeadlineText::tr("%1 jobs"))
          << countWithUnit(rows.records, HeadlineText::tr("1 record"), HeadlineText::tr("%1 records"));
    if (wantsMail || mails > 0)
        parts << countWithUnit(mails, HeadlineText::tr("1 email"), HeadlineText::tr("%1 emails"));
    if (wantsCharge || charges > 0)
        parts << countWithUnit(charges, HeadlineText::tr("1 charge"), HeadlineText::tr("%1 charges"));
    return parts.join(QStringLiteral(", "));
}

Headline headlineOfProgress(const Moment &now)
{
    constexpr auto kind = Headline::Kind::Progress;
    if (now.verdict() == Verdict::Corrupt)
        return {kind, HeadlineText::tr("The database cannot be read."), {}};
    if (now.hasLostPower() && !now.cut()) {
        return {kind, HeadlineText::tr("Before the power cut: %1").arg(countsSoFar(now)),
                HeadlineText::tr("Memory and the page cache are gone. The rows shown are from before the cut.")};
    }
    return {kind, HeadlineText::tr("So far: %1").arg(countsSoFar(now)), {}};
}

/// Enough to tell a request from the others of its run: "request-7 from client 2".
QString nameAmongRequests(const Moment &now, const RequestAssessment &own)
{
    constexpr qsizetype maxCharacters = 24;
    const auto differsOnlyIn = [&](QString Request::*field) {
        return std::ranges::any_of(now.assessment().requests(), [&](const RequestAssessment &other) {
            const bool hasSameSender = other.client == own.client || now.experiment().sharedRequest;
            return hasSameSender && other.request.rid == own.request.rid && other.request.*field != own.request.*field;
        });
    };
    QString name = inOneLine(own.request.rid, maxCharacters);
    if (differsOnlyIn(&Request::scope))
        name = HeadlineText::tr("%1 in the scope %2").arg(name, inOneLine(own.request.scope, maxCharacters));
    if (differsOnlyIn(&Request::payload))
        name = HeadlineText::tr("%1 with the payload “%2”").arg(name, inOneLine(own.request.payload, maxCharacters));
    if (!now.experiment().namesClients() || now.experiment().sharedRequest)
        return name;
    return (now.experiment().design.isQueue() ? HeadlineText::tr("%1 from queue %2") : HeadlineText::tr("%1 from client %2"))
        .arg(name, QString::number(own.client + 1));
}

QString causeOfRequest(const Moment &now, int request)
{
    const Assessment &run = now.assessment();
    return causeSentence(countCauses(testedCauses(now, request)), now.experiment().design.isQueue(),
                         run.requestCount() > 1 ? nameAmongRequests(now, run.at(request)) : QString());
}

/// Whether the harm has a tested cause that a run without a fault would not show.
bool needsCrash(const Moment &end)
{
    const QList<CauseCount> causes = testedCauseCounts(end);
    return !causes.isEmpty() && std::ranges::count(causes, CauseKind::SkippedByDesign, &CauseCount::kind) == 0;
}

/// Every result of a power cut names its conditions, and says what the level has to do with it.
Headline withCutConditions(Headline headline, const Moment &end)
{
    if (!end.cut() || !end.hasEnded())
        return headline;
    if (!headline.detail.contains(cutSummary(end)))
        headline.detail = joinedSentences({headline.detail, cutConditionsSentence(end)});
    const FileSettings &file = end.experiment().file;
    if (!headline.verdict)
        return headline;
    const Judgement judgement = withLuckOfCut(*headline.verdict, end);
    headline.verdict = judgement;
    if (judgement.qualifier == Qualifier::Lucky && survivesEveryOutcome(end))
        headline.addNote(HeadlineText::tr("This cut was lucky: one at another point can do harm at %1.")
                             .arg(synchronousWord(file.synchronous)));
    else if (judgement.qualifier == Qualifier::Lucky && !headline.detail.contains(cutSummary(end)))
        headline.addNote(HeadlineText::tr("This cut has a worse outcome than the one shown."));
    if (file.isDurable() && isBad(judgement.verdict) && !end.cutResults().isRunExtended() && needsCrash(end))
        headline.detail = joinedSentences(
            {headline.detail, HeadlineText::tr("The level is durable, but that is not enough here.")});
    return headline;
}

} // namespace

void Headline::markAsLucky(const QString &note)
{
    if (!verdict || verdictTone(*verdict) != VerdictTone::Good)
        return;
    verdict->qualifier = Qualifier::Lucky;
    addNote(note);
}

void Headline::addNote(const QString &note)
{
    detail = kind == Kind::Ask ? note : joinedSentences({note, detail});
}

QString joinedSentences(QStringList sentences)
{
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

Headline headlineOfProblem(const Error &problem)
{
    return {Headline::Kind::Progress, HeadlineText::tr("No verdict: a problem with the computer stopped this run."),
            problem.text()};
}

Headline headlineOf(const Moment &now, int request)
{
    if (const auto &error = now.error(); error && isStoppedByMachine(now))
        return headlineOfProblem(*error);
    const int count = now.assessment().requestCount();
    if (now.experiment().isTraffic() && (count > 0 || now.hasEnded()))
        return withCutConditions(headlineOfTraffic(now), now);
    if (count == 0) {
        return {Headline::Kind::Ask,
                now.experiment().design.isQueue() ? HeadlineText::tr("If a message gets no ack, is it safe to redeliver it?")
                                                  : HeadlineText::tr("If a request gets no reply, is it safe to retry?"),
                HeadlineText::tr("Press Run to find out.")};
    }
    if (!now.hasEnded())
        return headlineOfProgress(now);
    const QString cause = causeOfRequest(now, request >= 0 && request < count ? request : keyRequest(now));
    return withCutConditions(headlineOfVerdict(now, cause), now);
}

} // namespace retrylab
