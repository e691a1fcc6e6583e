// The headline of a traffic run. It states the counts, because single events pass too quickly to be read.
#include "model/history/safety.h"
#include "narration/headlineparts.h"

#include "model/history/trafficscore.h"
#include "narration/requeststatetext.h"

namespace retrylab {

namespace {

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
    if (now.experiment().fault.losesReply)
        return HeadlineText::tr("Lost replies so far: %L1. No request is duplicated or lost.").arg(score.lostReplies);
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
    Headline headline = headlineOfVerdict(end);
    if (const Qualifier qualifier = judgementOf(end).qualifier;
        qualifier == Qualifier::GaveUp || qualifier == Qualifier::PartlyTested)
        headline.text = HeadlineText::tr("Requests: %L1. None duplicated or lost.").arg(score.requests);
    return headline;
}

Headline headlineOfRunningTraffic(const Moment &now, const TrafficScore &score)
{
    constexpr auto kind = Headline::Kind::Traffic;
    const QString exceptions = HeadlineText::tr("Requests so far: %1.").arg(exceptionsText(score));
    if (score.harm() == Verdict::Corrupt)
        return headlineOfVerdict(now);
    if (const auto harm = score.harm())
        return {kind, exceptions, {}, Judgement(*harm, Qualifier::None, Judgement::variousCopies)};
    if (const int atRisk = score.count(RequestState::AtRisk); atRisk > 0) {
        return {kind,
                atRisk == 1 ? HeadlineText::tr("No duplicate or loss yet, but 1 request is at risk.")
                            : HeadlineText::tr("No duplicate or loss yet, but %L1 requests are at risk.").arg(atRisk),
                {},
                Judgement(Verdict::Half, Qualifier::AtRisk)};
    }
    if (score.count(RequestState::Deleted) > 0)
        return {kind, exceptions, {}};
    return {kind, harmlessSoFarText(now, score), {}, Judgement(Verdict::Once, Qualifier::Pending)};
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
