#include "model/history/safety.h"

#include "model/history/moment.h"
#include "model/history/runfacts.h"
#include "model/history/trafficscore.h"

#include <algorithm>

namespace retrylab {

namespace {

bool endedWithoutResult(const Moment::Client &client, const Assessment &run)
{
    const bool hasFinished = client.state == Moment::Client::State::GaveUp || client.state == Moment::Client::State::Answered;
    return hasFinished && !client.hasResult && !run.of(client.request).isCorrectlyRefused();
}

Qualifier missingEvidence(const Moment &moment, bool hasEnded, bool isUnanswered)
{
    if (!hasEnded || hasDelayedMessage(moment) || (moment.hasOutbox() && !moment.unsent().isEmpty()))
        return Qualifier::Pending;
    if (moment.experiment().fault.place.isAnywhere() && moment.totals().kills > 0 && hasMissedKillPoint(moment))
        return Qualifier::PartlyTested;
    if (missedFaultOf(moment) != MissedFault::None)
        return Qualifier::FaultMissed;
    if (isUnanswered)
        return Qualifier::Unanswered;
    const bool isRace = moment.experiment().sharedRequest && moment.clients().size() > 1;
    return hadFault(moment) || isRace || moment.totals().retries > 0 ? Qualifier::None : Qualifier::NoFault;
}

} // namespace

bool isStoppedByMachine(const Moment &moment)
{
    const std::optional<Error> &error = moment.error();
    return error && error->isMachineProblem() && !moment.hasEnded();
}

bool hasMissedKillPoint(const Moment &moment)
{
    const FaultPlace &place = moment.experiment().fault.place;
    const Moment::Totals &totals = moment.totals();
    if (moment.experiment().fault.cutsPower()) { // The power is cut only once.
        return place.isAnywhere() ? !moment.hasLostPower() : place && totals.killsAtKillPoint + totals.killsAtRelayKillPoint == 0;
    }
    if (const Design &design = moment.experiment().design; place.isAnywhere())
        return totals.killPointsHit.size() < design.killPointCount() + design.relayKillPointCount();
    return (place.step() && totals.killsAtKillPoint == 0) || (place.relayStep() && totals.killsAtRelayKillPoint == 0);
}

MissedFault missedFaultOf(const Moment &moment)
{
    const Experiment &experiment = moment.experiment();
    const Moment::Totals &totals = moment.totals();
    if (hasMissedKillPoint(moment))
        return experiment.fault.place.isAnywhere() && !experiment.fault.cutsPower() ? MissedFault::RandomKill
                                                                                    : MissedFault::KillPoint;
    if (const auto &error = moment.error(); error && error->code == ErrorCode::ScheduleMismatch)
        return MissedFault::ScheduledFault;
    if (experiment.isTraffic() && experiment.cutAfterRequests > 0 && !moment.hasLostPower())
        return MissedFault::PowerCut;
    if (experiment.fault.losesReply && !experiment.fault.place && totals.lostReplies == 0)
        return MissedFault::LostReply;
    if (experiment.service != ServiceFate::Up && moment.reachesOutside() && totals.failedCalls == 0)
        return MissedFault::FailedCall;
    return MissedFault::None;
}

Judgement withSafetyRule(Judgement judgement, const Moment &moment, bool hasEnded)
{
    if (verdictTone(judgement) != VerdictTone::Good)
        return judgement;
    const Assessment &run = moment.assessment();
    const auto lacksResult = [&run](const Moment::Client &client) { return endedWithoutResult(client, run); };
    const bool hasGivenUp = hasEnded && std::ranges::any_of(run.requests(), &RequestAssessment::hasGivenUp);
    judgement.qualifier = missingEvidence(
        moment, hasEnded, run.unanswered() > 0 || hasGivenUp || std::ranges::any_of(moment.clients(), lacksResult));
    return judgement;
}

Judgement judgementOf(const Moment &end, const RequestAssessment &request)
{
    Judgement judgement = request.judgement;
    if (verdictTone(judgement) != VerdictTone::Good)
        return judgement;
    const Assessment &run = end.assessment();
    const auto lacksResult = [&](const Moment::Client &client) {
        return run.indexOf(client.request) == run.indexOf(request.request) && endedWithoutResult(client, run);
    };
    judgement.qualifier = missingEvidence(
        end, true, !request.evidence.acknowledged || request.hasGivenUp || std::ranges::any_of(end.clients(), lacksResult));
    return judgement;
}

Judgement judgementOf(const Moment &moment)
{
    if (moment.experiment().isTraffic() && moment.hasEnded() && moment.assessment().judgement() == Verdict::Nothing) {
        if (const TrafficScore score = scoreOf(moment); score.once > 0 && score.gaveUp == score.other)
            return {Verdict::Nothing, Qualifier::GaveUp};
    }
    return withSafetyRule(moment.assessment().judgement(), moment, moment.hasEnded());
}

} // namespace retrylab
