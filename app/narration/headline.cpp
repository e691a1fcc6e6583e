#include "model/history/moment.h"
#include "model/history/safety.h"
#include "narration/headlineparts.h"
#include "narration/powercuttext.h"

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

QString killLimitText(const Moment &now)
{
    const Experiment &run = now.experiment();
    if (!run.isTraffic() || now.totals().kills == 0 || run.fault.place.isAnywhere())
        return {};
    return run.fault.place ? HeadlineText::tr("Only one kill point is tested: %1.").arg(killLabel(run))
                           : HeadlineText::tr("Only your own kills were tested.");
}

/// Why the traffic ended, if the user did not decide it.
QString trafficLimitText(const Moment &end)
{
    if (!end.experiment().isTraffic() || !end.hasEnded() || end.error() || end.hasLostPower())
        return {};
    if (end.trafficStop() == Moment::TrafficStop::Automatic)
        return HeadlineText::tr("The traffic stopped at the size limit of a saved run.");
    return end.assessment().requestCount() == limits::trafficRequests.high
               ? HeadlineText::tr("The traffic stopped at the limit of %L1 requests.").arg(limits::trafficRequests.high)
               : QString();
}

QString limitsOf(const Judgement &judgement, const Moment &now)
{
    const FileSettings &file = now.experiment().file;
    QStringList sentences{killLimitText(now), trafficLimitText(now)};
    if (judgement.qualifier == Qualifier::Lucky && file.isDurable())
        sentences << HeadlineText::tr("Another outcome of this cut does harm.");
    if (judgement.qualifier == Qualifier::Lucky && !file.isDurable())
        sentences << HeadlineText::tr("%1 is not durable in %2 mode, so a harmless cut gets no tick.")
                         .arg(synchronousWord(file.synchronous), journalWord(file.journal));
    if (!isBad(judgement.verdict))
        sentences << HeadlineText::tr("A run tests only the faults and the interleaving that occurred in it.");
    if (now.cut())
        sentences << cutCoverageText(*now.cut());
    if (now.interfered())
        sentences << HeadlineText::tr("Another program changed the file, and its changes are counted too.");
    return joinedSentences(sentences);
}

Headline withReason(Headline headline, const Moment &now, int request)
{
    if (!headline.verdict)
        return headline;
    headline.verdict = withLuckOfCut(*headline.verdict, now);
    headline.limits = limitsOf(*headline.verdict, now);
    headline.reason = reasonOf(now, request);
    if (headline.detail.isEmpty())
        headline.detail = reasonText(headline.reason, now);
    return headline;
}

} // namespace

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
        return withReason(headlineOfTraffic(now), now, request);
    if (count == 0) {
        return {Headline::Kind::Ask,
                now.experiment().design.isQueue() ? HeadlineText::tr("If a message gets no ack, is it safe to redeliver it?")
                                                  : HeadlineText::tr("If a request gets no reply, is it safe to retry?"),
                HeadlineText::tr("Press Run to find out.")};
    }
    if (!now.hasEnded())
        return headlineOfProgress(now);
    return withReason(headlineOfVerdict(now), now, request);
}

} // namespace retrylab
