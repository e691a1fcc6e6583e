#include "simulation/search/faultplan.h"

#include <algorithm>

namespace retrylab {

namespace {

/// The file operations of a step before which a crash is tested. Until the next fsync, each write only adds possible disk states,
/// so a cut before each fsync and before the last operation covers the others.
QList<int> decisiveOperations(const QList<FileOp> &ops)
{
    QList<int> indices;
    for (int op = int(ops.size()) - 1; op >= 0; --op) {
        if (ops[op].kind == FileOpKind::Sync || (indices.isEmpty() && ops[op].isOwnCall()))
            indices.prepend(op);
    }
    return indices;
}

/// A fault's place cannot be inside a step of the relay or of a retry, but a schedule can stop it there.
Schedule scheduleUntilCrash(const RunResult &probe, qsizetype stepDone, int op)
{
    Schedule schedule;
    for (const Decision &decision : probe.decisions) {
        if (decision.events <= stepDone)
            schedule << decision.chosen;
    }
    schedule.last().untilOp = op;
    return schedule << Choice{Choice::Kind::Kill, schedule.constLast().index};
}

} // namespace

Experiment withFinalRetries(Experiment experiment)
{
    experiment.script.followUps << FollowUp::RetryAlone;
    return experiment;
}

Recording withoutUnusedRetries(Recording run)
{
    QList<FollowUp> &followUps = run.experiment.script.followUps;
    const qsizetype rounds = 1 + followUps.count(FollowUp::Retry) + followUps.count(FollowUp::RetryWithOtherPayload);
    const auto isExtraAttempt = [limit = rounds * run.experiment.policy.tries](const Event &event) {
        return event.kind == EventKind::RequestSent && event.tryNo > limit;
    };
    if (std::ranges::none_of(run.events, isExtraAttempt))
        followUps.removeAll(FollowUp::RetryAlone);
    return run;
}

FaultPlan killPointPlan(const Experiment &base)
{
    FaultPlan plan{killPointCases(base)};
    for (Case &one : plan.cases)
        one.experiment.script = base.script;
    return plan;
}

FaultPlan powerCutPlan(Experiment base)
{
    base.fault.kind = Fault::Kind::PowerCut;
    FaultPlan plan = killPointPlan(base);
    if (base.file.journal != Journal::Delete) // A later commit overwrites the file that the first one has left.
        base.requestsEach = 2;
    base.file.checkpointsEachCommit = base.file.journal == Journal::Wal; // SQLite checkpoints inside a commit.
    plan.probes << base;
    return plan;
}

FaultPlan firstCommitsPlan(const Experiment &base)
{
    FaultPlan plan{.probes = {base}, .scope = CommitScope::FirstAttempts};
    if (base.file.journal == Journal::Wal && !base.file.checkpointsEachCommit)
        plan.probes.emplaceBack(base).file.checkpointsEachCommit = true;
    return plan;
}

FaultPlan quickPlan(const Experiment &base)
{
    return {QList<Case>{{{}, base}} << killPointCases(base) << Case{{}, raceOf(base, 2)}};
}

QList<Case> crashesInsideCommits(const Experiment &probe, const RunResult &run, CommitScope scope)
{
    QList<Case> crashes;
    int request = 0;
    for (qsizetype index = 0; index < run.recording.events.size(); ++index) {
        const Event &event = run.recording.events[index];
        request += event.kind == EventKind::RequestSent && event.tryNo == 1 ? 1 : 0;
        const bool isFirstAttempt = !event.relay && event.tryNo <= 1;
        if (event.kind != EventKind::StepDone || (scope == CommitScope::FirstAttempts && !isFirstAttempt))
            continue;
        for (const int op : decisiveOperations(event.facts->ops)) {
            Experiment crash = probe;
            if (!isFirstAttempt) {
                crash.schedule = scheduleUntilCrash(run, index, op);
                crashes << Case{{}, crash};
                continue;
            }
            crash.fault.place = FaultPlace::insideStep(event.step, op);
            if (scope == CommitScope::EveryCommit) {
                crash.requestsEach = request;
                crash.fault.target = request > 1 ? FaultTarget::onlyRequest(request) : FaultTarget();
            }
            if (std::ranges::find(crashes, crash, &Case::experiment) == crashes.end())
                crashes << Case{QStringLiteral("in-%1-%2").arg(stepId(probe.design.steps[event.step])).arg(op + 1), crash};
        }
    }
    return crashes;
}

QList<Case> doubtfulOutcomes(const Case &cut, const Moment &end)
{
    QList<Case> cases;
    const QList<CutOutcome> outcomes = cut.experiment.cutOutcome == 0 ? cutOutcomesOf(end) : QList<CutOutcome>();
    for (int index = 1; index < outcomes.size(); ++index) {
        const std::optional<Verdict> verdict = outcomes[index].result.verdict;
        const Qualifier missing = outcomes[index].result.detail.qualifier;
        if (!verdict || !tookEffectOnce(*verdict) || missing == Qualifier::Unanswered || missing == Qualifier::Pending)
            cases.emplaceBack(cut).experiment.cutOutcome = index;
    }
    return cases;
}

} // namespace retrylab
