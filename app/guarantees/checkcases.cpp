#include "guarantees/checkcases.h"

#include <algorithm>

namespace retrylab {

namespace {

FaultPlan endsOfInterleavings(const Experiment &experiment, bool kills)
{
    return {.interleaved = withFinalRetries(experiment),
            .options = {.kills = kills, .usualFirst = true, .onlyEnds = true, .maxRuns = kMaxInterleavingRuns}};
}

bool endsWithoutAnswer(const Moment::Client &client)
{
    return !client.hasResult && !(client.reply && client.reply->kind == ReplyKind::Expired);
}

/// The first request is never retried here, so it may stay half done.
std::optional<Judgement> failureOfReuse(CheckKind kind, const Moment &end)
{
    const Assessment &run = end.assessment();
    const RequestAssessment second = run.at(run.requestCount() - 1);
    if (verdictTone(end.verdict()) == VerdictTone::Bad || isBad(second.verdict()))
        return run.judgement();
    if (kind == CheckKind::Reuse && second.evidence.acknowledged)
        return Verdict::ReusedId;
    return std::nullopt;
}

} // namespace

FaultPlan planOfCheck(const GuaranteeCheck &check)
{
    Experiment base;
    base.design = check.design;
    check.settings.applyTo(base);
    switch (check.kind) {
    case CheckKind::Expiry:
        base.fault = Fault::lostReply();
        base.keepSeconds = base.retryAfterSeconds = check.design.maxAgeSeconds;
        return {{Case{{}, withFinalRetries(base)}}};
    case CheckKind::Reuse: base.script.followUps << FollowUp::RetryWithOtherPayload; return {{Case{{}, base}}};
    case CheckKind::ReuseAfterKill:
        base.script.followUps << FollowUp::RetryWithOtherPayload;
        base.policy.tries = 1; // Otherwise a retry would complete the first request before its ID is reused.
        break;
    case CheckKind::WorkerRace:
    case CheckKind::KillsInWorkerRace: return endsOfInterleavings(raceOf(base, 2), check.kind == CheckKind::KillsInWorkerRace);
    case CheckKind::RelayRace:
    case CheckKind::KillsInRelayRace:
        base.relays = 2;
        return endsOfInterleavings(base, check.kind == CheckKind::KillsInRelayRace);
    case CheckKind::DelayedValue: // By default the first attempt arrives last. The search also lets it arrive at any other time.
        base.requestsEach = 2;
        base.firstTryDelayMs = 1000;
        return endsOfInterleavings(base, false);
    case CheckKind::PowerCuts: return powerCutPlan(withFinalRetries(base));
    case CheckKind::Kills: break;
    }
    return killPointPlan(withFinalRetries(base));
}

std::optional<Judgement> failureOfRun(CheckKind kind, const Moment &end)
{
    if (kind == CheckKind::Reuse || kind == CheckKind::ReuseAfterKill)
        return failureOfReuse(kind, end);
    if (isBad(end.verdict()))
        return end.assessment().judgement();
    if (std::ranges::any_of(end.clients(), endsWithoutAnswer))
        return Judgement(end.verdict(), Qualifier::Unanswered);
    return std::nullopt;
}

} // namespace retrylab
