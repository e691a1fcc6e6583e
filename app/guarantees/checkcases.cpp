#include "guarantees/checkcases.h"

#include "simulation/search/finalretries.h"
#include "simulation/search/levelgrid.h"
#include "simulation/search/schedules.h"

#include <algorithm>

namespace retrylab {

namespace {

Experiment baseOfCheck(const GuaranteeCheck &check)
{
    Experiment base;
    base.design = check.design;
    base.fault.setCutsPower(check.kind == CheckKind::PowerCuts);
    check.settings.applyTo(base);
    return base;
}

QList<Experiment> atEachKillPoint(const Experiment &base)
{
    QList<Experiment> experiments;
    for (Case &one : killPointCases(base)) {
        one.experiment.script = base.script;
        experiments << one.experiment;
    }
    return experiments;
}

/// A fault's place cannot be inside a step of the relay, but a schedule can stop it there.
Schedule scheduleUntilCut(const RunResult &probe, qsizetype stepDone, int op)
{
    Schedule schedule;
    for (const Decision &decision : probe.decisions) {
        if (decision.events <= stepDone)
            schedule << decision.chosen;
    }
    schedule.last().untilOp = op;
    return schedule << Choice{Choice::Kind::Kill, schedule.constLast().index};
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

std::optional<Experiment> interleavedExperiment(const GuaranteeCheck &check)
{
    Experiment experiment = baseOfCheck(check);
    switch (check.kind) {
    case CheckKind::WorkerRace:
    case CheckKind::KillsInWorkerRace: experiment = raceOf(experiment, 2); break;
    case CheckKind::RelayRace:
    case CheckKind::KillsInRelayRace: experiment.relays = 2; break;
    case CheckKind::DelayedValue: // By default the first attempt arrives last. The search also lets it arrive at any other time.
        experiment.requestsEach = 2;
        experiment.firstTryDelayMs = 1000;
        break;
    default: return std::nullopt;
    }
    return withFinalRetries(experiment);
}

QList<Experiment> checkCases(const GuaranteeCheck &check)
{
    Experiment base = baseOfCheck(check);
    if (check.kind == CheckKind::Expiry) {
        base.script.dropsFirstReply = true;
        base.keepSeconds = base.retryAfterSeconds = check.design.maxAgeSeconds;
    } else if (check.kind == CheckKind::Reuse || check.kind == CheckKind::ReuseAfterKill) {
        base.script.followUps << FollowUp::RetryWithOtherPayload;
        if (check.kind == CheckKind::Reuse)
            return {base};
        base.policy.tries = 1; // Otherwise a retry would complete the first request before its ID is reused.
    }
    base = withFinalRetries(base);
    return check.kind == CheckKind::Expiry ? QList{base} : atEachKillPoint(base);
}

Experiment commitProbe(const GuaranteeCheck &check)
{
    Experiment probe = baseOfCheck(check);
    if (check.settings.journal != Journal::Delete) // A later commit overwrites the file that the first one has left.
        probe.requestsEach = 2;
    probe.file.checkpointsEachCommit = check.settings.journal == Journal::Wal; // SQLite checkpoints inside a commit.
    return probe;
}

QList<Experiment> cutsInsideCommits(const RunResult &probe)
{
    QList<Experiment> cuts;
    int request = 0;
    const QList<Event> &events = probe.recording.events;
    for (qsizetype index = 0; index < events.size(); ++index) {
        const Event &event = events[index];
        request += event.kind == EventKind::RequestSent && event.tryNo == 1 ? 1 : 0;
        if (event.kind != EventKind::StepDone)
            continue;
        for (const int op : decisiveOperations(event.facts->ops)) {
            Experiment cut = withFinalRetries(probe.recording.experiment);
            if (event.relay) {
                cut.schedule = scheduleUntilCut(probe, index, op);
            } else {
                cut.requestsEach = request;
                cut.fault.place = FaultPlace::insideStep(event.step, op);
                cut.fault.target = request > 1 ? FaultTarget::onlyRequest(request) : FaultTarget();
            }
            cuts << cut;
        }
    }
    return cuts;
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
