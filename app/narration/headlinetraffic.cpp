// The headline of a traffic run. It states the counts, because single events pass too quickly to be read.
#include "model/history/safety.h"
#include "narration/headlineparts.h"

#include "model/history/testedcauses.h"
#include "model/history/trafficscore.h"
#include "narration/causetext.h"
#include "narration/powercuttext.h"
#include "narration/requeststatetext.h"

#include <algorithm>

namespace retrylab {

namespace {

/// Why the traffic ended, if the user did not decide it.
QString trafficLimitText(const Moment &end)
{
    if (end.error() || end.hasLostPower())
        return {};
    if (end.trafficStop() == Moment::TrafficStop::Automatic)
        return HeadlineText::tr("The traffic stopped at the size limit of a saved run.");
    return end.assessment().requestCount() == limits::trafficRequests.high
               ? HeadlineText::tr("The traffic stopped at the limit of %L1 requests.").arg(limits::trafficRequests.high)
               : QString();
}

QString sentenceWithCount(const QString &sentence, int count)
{
    return count > 0 ? sentence.arg(count) : QString();
}

QString causesOfTraffic(const Moment &now, std::optional<Verdict> harm = {})
{
    return causeSentence(testedCauseCounts(now, harm), now.experiment().design.isQueue());
}

/// Kills cannot show the risk of a low synchronous level.
QString unsyncedText(const Moment &now)
{
    return now.experiment().file.synchronous < Synchronous::Full && !now.hasLostPower()
               ? HeadlineText::tr("No power cut has been tested.")
               : QString();
}

/// An outbox alone would have duplicated these.
QString deduplicatedText(const Moment &now)
{
    return sentenceWithCount(HeadlineText::tr("Repeated emails that the receiver discarded: %L1."), now.totals().discardedEmails);
}

/// What the kills have tested.
QString killCoverageText(const Moment &now)
{
    const Experiment &run = now.experiment();
    if (now.totals().kills == 0)
        return {};
    if (!run.fault.place)
        return HeadlineText::tr("Only your own kills were tested.");
    if (!run.fault.place.isAnywhere())
        return HeadlineText::tr("Only one kill point is tested: %1. The others are untested.").arg(killLabel(run));
    const int all = run.design.killPointCount() + run.design.relayKillPointCount();
    return now.totals().killPointsHit.size() < all
               ? HeadlineText::tr("Only %1 of %2 kill points have been hit.").arg(now.totals().killPointsHit.size()).arg(all)
               : HeadlineText::tr("All %1 kill points have been hit.").arg(all);
}

/// Such retries are what a run about load or backoff shows.
bool hasRetriesWithoutCrash(const TrafficScore &score)
{
    return score.retries > 0 && score.kills == 0 && !score.hasLostPower;
}

QString harmlessSoFarText(const Moment &now, const TrafficScore &score)
{
    if (score.kills > 0) {
        return score.kills == 1 ? HeadlineText::tr("1 kill so far, and nothing duplicated or lost.")
                                : HeadlineText::tr("%L1 kills so far, and nothing duplicated or lost.").arg(score.kills);
    }
    if (hasRetriesWithoutCrash(score) && !now.experiment().fault.place) {
        return score.retries == 1 ? HeadlineText::tr("1 retry so far, and nothing duplicated or lost.")
                                  : HeadlineText::tr("%L1 retries so far, and nothing duplicated or lost.").arg(score.retries);
    }
    return now.experiment().fault.cutsPower() && !score.hasLostPower
               ? HeadlineText::tr("No power cut so far, and nothing duplicated or lost.")
               : HeadlineText::tr("No kill so far, and nothing duplicated or lost.");
}

Headline headlineOfFinishedTraffic(const Moment &end, const TrafficScore &score)
{
    Headline headline = headlineOfVerdict(end, causesOfTraffic(end));
    const Qualifier qualifier = judgementOf(end).qualifier;
    if (qualifier == Qualifier::GaveUp || qualifier == Qualifier::PartlyTested) {
        headline.text = HeadlineText::tr("Requests: %L1. None duplicated or lost.").arg(score.requests);
        headline.detail = end.cut() ? cutSummary(end) : QString();
    }
    if (hasRetriesWithoutCrash(score) && !score.harm()) {
        headline.addNote(score.retries == 1
                             ? HeadlineText::tr("There was 1 retry, although no worker crashed.")
                             : HeadlineText::tr("There were %L1 retries, although no worker crashed.").arg(score.retries));
    }
    const bool needsCoverage = !score.harm() && qualifier != Qualifier::FaultMissed;
    headline.detail = joinedSentences({headline.detail, gaveUpText(end), needsCoverage ? killCoverageText(end) : QString(),
                                       score.harm() ? QString() : joinedSentences({deduplicatedText(end), unsyncedText(end)}),
                                       trafficLimitText(end)});
    return headline;
}

Headline headlineOfRunningTraffic(const Moment &now, const TrafficScore &score)
{
    const int atRisk = score.count(RequestState::AtRisk);
    if (score.harm() == Verdict::Corrupt)
        return headlineOfVerdict(now, {});
    if (const auto harm = score.harm()) {
        return {Headline::Kind::Traffic, HeadlineText::tr("Requests so far: %1.").arg(exceptionsText(score)),
                joinedSentences({causesOfTraffic(now, *harm),
                                 sentenceWithCount(HeadlineText::tr("Other requests at risk: %L1."), atRisk), gaveUpText(now)}),
                Judgement(*harm, Qualifier::None, Judgement::variousCopies)};
    }
    if (atRisk > 0) {
        return {Headline::Kind::Traffic,
                atRisk == 1 ? HeadlineText::tr("No duplicate or loss yet, but 1 request is at risk.")
                            : HeadlineText::tr("No duplicate or loss yet, but %L1 requests are at risk.").arg(atRisk),
                joinedSentences({HeadlineText::tr("The work and its record disagree, so a retry may repeat the work or skip it."),
                                 gaveUpText(now)}),
                Judgement(Verdict::Half, Qualifier::AtRisk)};
    }
    if (score.count(RequestState::Deleted) > 0) {
        return {Headline::Kind::Traffic, HeadlineText::tr("Requests so far: %1.").arg(exceptionsText(score)),
                HeadlineText::tr("The traffic is still running.")};
    }
    const QString detail = joinedSentences({killCoverageText(now), unsyncedText(now), gaveUpText(now),
                                            sentenceWithCount(HeadlineText::tr("Requests with an unfinished retry: %L1."),
                                                              score.count(RequestState::AwaitingRetry))});
    return {Headline::Kind::Traffic, harmlessSoFarText(now, score),
            detail.isEmpty() ? HeadlineText::tr("The traffic is still running.") : detail,
            Judgement(Verdict::Once, Qualifier::Pending)};
}

} // namespace

Headline headlineOfTraffic(const Moment &now)
{
    if (now.hasEnded() && now.assessment().requestCount() == 0)
        return {Headline::Kind::Traffic, HeadlineText::tr("The traffic was stopped before the first request."), {}};
    if (now.hasEnded())
        return headlineOfFinishedTraffic(now, scoreOf(now));
    if (now.hasLostPower() && !now.cut()) {
        return {Headline::Kind::Progress, HeadlineText::tr("Simulated power cut under load."),
                HeadlineText::tr("Memory and the page cache are gone. The rows shown are from before the cut.")};
    }
    Headline headline = headlineOfRunningTraffic(now, scoreOf(now));
    if (now.trafficStop() != Moment::TrafficStop::None && !now.hasLostPower())
        headline.detail = HeadlineText::tr("Stopping: no new requests are sent, and those under way are finishing.");
    return headline;
}

} // namespace retrylab
