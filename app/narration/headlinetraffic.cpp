// The headline of a traffic run. It states the counts, because single events pass too quickly to be read.
#include "model/history/safety.h"
#include "narration/headlineparts.h"

#include "model/history/trafficscore.h"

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

QString countsSoFar(const TrafficScore &score)
{
    if (score.requests == 0)
        return HeadlineText::tr("The clients are sending requests.");
    if (score.once == score.requests) {
        return score.once == 1 ? HeadlineText::tr("So far: 1 request, done once.")
                               : HeadlineText::tr("So far: %1 requests, each done once.").arg(score.requests);
    }
    QStringList parts;
    if (score.duplicate > 0)
        parts << HeadlineText::tr("%1 duplicated").arg(score.duplicate);
    if (score.lost > 0)
        parts << HeadlineText::tr("%1 lost").arg(score.lost);
    if (score.other > 0)
        parts << HeadlineText::tr("%1 incomplete").arg(score.other);
    return HeadlineText::tr("Requests so far: %1, with %2.").arg(score.requests).arg(parts.join(QStringLiteral(", ")));
}

} // namespace

Headline headlineOfTraffic(const Moment &now)
{
    if (now.hasEnded() && now.assessment().requestCount() == 0)
        return {Headline::Kind::Traffic, HeadlineText::tr("The traffic was stopped before the first request."), {}};
    if (now.hasEnded()) {
        Headline headline = headlineOfVerdict(now);
        headline.detail = QString(headline.detail + u' ' + trafficLimitText(now)).trimmed();
        return headline;
    }
    if (now.hasLostPower() && !now.cut()) {
        return {Headline::Kind::PowerCut, HeadlineText::tr("Simulated power cut under load."),
                HeadlineText::tr("Memory and the page cache are gone. The tables show the rows before the cut.")};
    }
    const TrafficScore score = scoreOf(now);
    Headline headline{Headline::Kind::Traffic, countsSoFar(score), {}};
    if (score.requests > 0)
        headline.verdict = withSafetyRule({score.verdict, Qualifier::None, Judgement::variousCopies}, now, false);
    if (isBad(score.verdict))
        headline.detail = causesOf(now, score.verdict);
    else if (score.kills > 0)
        headline.detail = HeadlineText::tr("Kills: %1. Retries: %2.").arg(score.kills).arg(score.retries);
    else
        headline.detail = HeadlineText::tr("No process has been killed yet.");
    return headline;
}

} // namespace retrylab
