#include "support/harm/causerepairs.h"

#include <algorithm>

namespace retrylab {

namespace {

/// The kill point stays behind the last step before it that has a counterpart, or else at the start.
void replaceSteps(Experiment &experiment, const QList<Step> &steps)
{
    const auto counterpart = [&steps](Step step) {
        const Step other = step == Step::Remember || step == Step::KeepInCache       ? Step::InsertRecord
                           : step == Step::LookUpMemory || step == Step::LookUpCache ? Step::LookUp
                           : step == Step::SendMail                                  ? Step::InsertOutbox
                           : step == Step::Charge                                    ? Step::ChargeWithKey
                                                                                     : step;
        return steps.indexOf(steps.contains(step) ? step : other);
    };
    if (const auto point = experiment.fault.place.step()) {
        const QList<Step> &old = experiment.design.steps;
        const qsizetype moved = *point == old.size() ? steps.size() : *point == 0 ? 0 : counterpart(old[*point - 1]) + 1;
        experiment.fault.place = FaultPlace::beforeStep(int(moved)).withRelayStep(experiment.fault.place.relayStep());
    }
    experiment.design.setSteps(steps);
    experiment.design.recordKey = true;
}

QList<Step> replacing(QList<Step> steps, Step old, Step next)
{
    std::ranges::replace(steps, old, next);
    return steps;
}

QList<Step> withRecordInDatabase(QList<Step> steps)
{
    for (const Step lookup : {Step::LookUpMemory, Step::LookUpCache})
        steps = replacing(steps, lookup, Step::LookUp);
    return replacing(replacing(steps, Step::Remember, Step::InsertRecord), Step::KeepInCache, Step::InsertRecord);
}

/// The lookup, the job and the record go into one transaction that holds the write lock.
QList<Step> inOneTransaction(QList<Step> steps)
{
    steps = withRecordInDatabase(steps);
    steps.removeIf([](Step step) { return targetOf(step) == StepTarget::Transaction || step == Step::Reply; });
    return QList{Step::BeginImmediate} + steps + QList{Step::Commit, Step::Reply};
}

QList<Step> withLookupAndRecord(QList<Step> steps)
{
    const qsizetype job = std::ranges::find_if(steps, storesJob) - steps.begin();
    steps.insert(job + 1, Step::InsertRecord);
    steps.insert(job, Step::LookUp);
    return steps.contains(Step::Commit) ? steps : inOneTransaction(steps);
}

/// An email goes through the outbox, and a charge gets a key and precedes the record.
void commitEffectWithRecord(Experiment &experiment, const Cause &cause)
{
    const QList<Step> steps = experiment.design.steps;
    if (cause.byRelay && (cause.kind == CauseKind::CrashAfterRecord || cause.kind == CauseKind::FailureAfterRecord))
        experiment.design.relay = {Step::PickMessage, Step::SendMessage, Step::MarkSent};
    else if (cause.byRelay)
        experiment.receiverRecognises = true;
    else
        replaceSteps(experiment, inOneTransaction(replacing(replacing(steps, Step::SendMail, Step::InsertOutbox), Step::Charge,
                                                            Step::ChargeWithKey)));
    // Sending it again is the price of the outbox.
    experiment.receiverRecognises |= cause.effect == Counted::Mails && experiment.service != ServiceFate::Up;
}

/// The same checks and effects in one transaction with a lookup and a record.
QList<Step> withDeduplication(const QList<Step> &old, bool addsVersionCheck)
{
    const auto only = [&old](auto matches) {
        QList<Step> steps;
        std::ranges::copy_if(old, std::back_inserter(steps), matches);
        return steps;
    };
    QList<Step> steps{Step::BeginImmediate, Step::LookUp};
    if (addsVersionCheck && old.contains(Step::SetValue))
        steps << Step::CheckVersion;
    steps += only([](Step step) { return step == Step::CheckAge || step == Step::CheckVersion; });
    steps += std::ranges::any_of(old, storesJob) ? only(storesJob) : QList{Step::InsertJob};
    steps += only(
        [](Step step) { return step == Step::InsertOutbox || step == Step::SendMail || writesTo(step, StepTarget::Payments); });
    return steps << Step::InsertRecord << Step::Commit << Step::Reply;
}

void forEachDesign(Experiment &experiment, const auto &change)
{
    change(experiment.design);
    if (experiment.retryDesign)
        change(*experiment.retryDesign);
}

void addDeduplication(Experiment &experiment, bool addsVersionCheck = false)
{
    replaceSteps(experiment, withDeduplication(experiment.design.steps, addsVersionCheck));
    if (std::optional<Design> &retry = experiment.retryDesign) {
        retry->setSteps(withDeduplication(retry->steps, addsVersionCheck));
        retry->recordKey = true;
    }
}

/// The kill point stays before the same step.
void moveReplyToEnd(Experiment &experiment)
{
    FaultPlace &place = experiment.fault.place;
    const qsizetype reply = experiment.design.steps.indexOf(Step::Reply);
    if (const auto point = place.step(); point && *point > reply && *point < experiment.design.steps.size())
        place = FaultPlace::insideStep(*point - 1, place.fileOp()).withRelayStep(place.relayStep());
    forEachDesign(experiment,
                  [](Design &design) { design.steps.move(design.steps.indexOf(Step::Reply), design.steps.size() - 1); });
}

/// A power cut, or kills anywhere, hit both the workers and the relay.
void removeCrashes(RunPlan &plan, bool ofRelay)
{
    Fault &fault = plan.experiment.fault;
    fault.place = fault.cutsPower() || fault.place.isAnywhere() ? FaultPlace()
                  : ofRelay                                     ? fault.place.withRelayStep({})
                                                                : FaultPlace::beforeRelayStep(fault.place.relayStep());
    plan.experiment.cutAfterRequests = 0;
    plan.turns.removeIf([](const RunPlan::Turn &turn) { return turn.choice.kind == Choice::Kind::Kill; });
}

void serialise(Experiment &experiment)
{
    experiment.workers = experiment.relays = 1;
    experiment.schedule.clear();
}

void removeErrors(Experiment &experiment, const Event &failure)
{
    experiment.service = ServiceFate::Up;
    if (failure.facts->called)
        return;
    serialise(experiment);
    experiment.file.lockWaitMs = limits::lockWaitMs.high;
}

} // namespace

void removeIdleFaults(RunPlan &plan, const QList<Event> &events)
{
    Experiment &experiment = plan.experiment;
    const auto never = [&events](const auto &matches) { return std::ranges::none_of(events, matches); };
    const auto lacks = [&never](EventKind kind) { return never([kind](const Event &event) { return event.kind == kind; }); };
    if (lacks(EventKind::RecordsPurged))
        experiment.keepSeconds.reset();
    if (lacks(EventKind::ServiceEnded) && never([](const Event &event) { return !event.callAnswer->error.isEmpty(); }))
        experiment.service = ServiceFate::Up;
    if (never([](const Event &event) { return event.tryNo > 1 && event.kind == EventKind::RequestReceived && !event.relay; }))
        experiment.policy.retryAs = RetryAs::Same;
    if (never([](const Event &event) { return event.lost; }))
        experiment.fault.losesReply = false;
    if (never([](const Event &event) { return event.facts->error.contains("locked"); }))
        experiment.file.lockWaitMs = limits::lockWaitMs.high;
    if (never([](const Event &event) { return event.kind == EventKind::Killed && event.relay; }))
        experiment.fault.place = experiment.fault.place.isAnywhere() ? experiment.fault.place
                                                                     : experiment.fault.place.withRelayStep({});
    if (lacks(EventKind::Killed)) {
        experiment.fault.place = {};
        experiment.cutAfterRequests = 0;
    }
}

bool removeCause(RunPlan &plan, const Cause &cause, const QList<Event> &events)
{
    using Action = RunPlan::Action;
    Experiment &experiment = plan.experiment;
    const Event fault = events.value(cause.fault);
    switch (cause.kind) {
    case CauseKind::PayloadNotCompared:
        forEachDesign(experiment, [](Design &design) { design.anyPayload = false; });
        [[fallthrough]];
    case CauseKind::NoDeduplication:
    case CauseKind::NoRecordStored:
    case CauseKind::RecordElsewhere:
    case CauseKind::RecordInMemory:
    case CauseKind::SkippedByDesign: addDeduplication(experiment); break;
    case CauseKind::Overwritten: // A retry by hand is based on the current value, so it passes the version check.
        addDeduplication(experiment, true);
        experiment.script.followUps.removeAll(FollowUp::Retry);
        plan.actions.removeIf([](Action action) { return action == Action::Retry || action == Action::RetryWithNewId; });
        break;
    case CauseKind::NewRequestId:
        experiment.policy.retryAs = RetryAs::Same;
        std::ranges::replace(plan.actions, Action::RetryWithNewId, Action::Retry);
        break;
    case CauseKind::RecordDeleted: plan.actions.removeAll(Action::DeleteRecords); [[fallthrough]];
    case CauseKind::RecordLostInPowerCut:
    case CauseKind::CommitLost:
    case CauseKind::MessageIdReused: return repairCause(experiment, cause);
    case CauseKind::RecordLostInCache: experiment.service = ServiceFate::Up; break;
    case CauseKind::Race: serialise(experiment); break;
    case CauseKind::LeaseExpired:
        forEachDesign(experiment,
                      [](Design &design) { design.leaseSeconds = design.leaseSeconds > 0 ? Design::maxLeaseSeconds : 0; });
        break;
    case CauseKind::CrashBeforeRecord:
    case CauseKind::CrashAfterRecord: removeCrashes(plan, cause.byRelay); break;
    case CauseKind::FailureBeforeRecord:
    case CauseKind::FailureAfterRecord: removeErrors(experiment, fault); break;
    case CauseKind::ServiceDown:
        experiment.service = ServiceFate::Up;
        removeCrashes(plan, false);
        removeCrashes(plan, true);
        break;
    case CauseKind::KeyStuck:
        fault.kind == EventKind::Killed ? removeCrashes(plan, false) : removeErrors(experiment, fault);
        break;
    case CauseKind::RepliedEarly: moveReplyToEnd(experiment); break;
    case CauseKind::Refunded: plan.actions.removeAll(Action::Reconcile); break;
    case CauseKind::EarlierRun:
    case CauseKind::OtherProgram:
    case CauseKind::Unknown: return false;
    }
    return true;
}

QString idsOf(const QList<Cause> &causes)
{
    QStringList ids;
    for (const Cause &cause : causes)
        ids << causeId(cause.kind) + (cause.byRelay ? " by the relay" : "");
    ids.removeDuplicates();
    return ids.join(" + ");
}

Moment endWithout(RunPlan plan, const QList<Cause> &causes, const Timeline &original, PlanPlayer &player)
{
    removeIdleFaults(plan, original.events());
    const Assessment &assessment = original.latest().assessment();
    bool haveRelaysRaced = false;
    for (int request = 0; request < assessment.requestCount(); ++request)
        haveRelaysRaced |= assessment.history(request).hasRelayOverlap;
    if (!haveRelaysRaced && plan.experiment.schedule.isEmpty())
        plan.experiment.relays = 1;
    for (const Cause &cause : causes) {
        if (!removeCause(plan, cause, original.events()))
            qFatal("%s is stated, but cannot be removed", qPrintable(causeId(cause.kind)));
    }
    if (plan.experiment.design != original.experiment().design) // A schedule names the steps of its own design.
        plan.experiment.schedule.clear();
    const auto &cut = original.latest().cut();
    const auto isComparable = [&cut](CutEffect effect) {
        return effect != CutEffect::Corrupt && (!losesRows(effect) || (cut && losesRows(cut->effect())));
    };
    plan.experiment.cutOutcome = 0;
    RunPlan worstPlan = plan;
    Moment worst = player.play(worstPlan).latest();
    if (!worst.cut() || isComparable(worst.cut()->effect()))
        return worst;
    const QList<CutOutcome> &outcomes = worst.cut()->outcomes;
    plan.experiment.cutOutcome = int(std::ranges::find_if(outcomes, isComparable, &CutOutcome::effect) - outcomes.begin());
    return player.play(plan).latest();
}

QString remainingHarm(const Moment &end, Verdict harm, const Request *request)
{
    if (end.error())
        return end.error()->text();
    const auto isSame = [&](const Request &other) {
        const bool isKnown = end.assessment().indexOf(*request) >= 0; // Otherwise it now has another request ID.
        return end.experiment().isTraffic() ? other.rid == request->rid
               : isKnown                    ? end.assessment().indexOf(other) == end.assessment().indexOf(*request)
                                            : other.scope == request->scope && other.payload == request->payload;
    };
    for (const RequestAssessment &one : end.assessment().requests()) {
        if ((!request || isSame(one.request)) && (harm == Verdict::Half ? isBad(one.verdict()) : one.harms().contains(harm)))
            return verdictId(one.verdict()) + " by " + idsOf(one.causes);
    }
    return {};
}

bool repairCause(Experiment &experiment, const Cause &cause)
{
    QList<Step> steps = experiment.design.steps;
    switch (cause.kind) {
    case CauseKind::NoDeduplication: replaceSteps(experiment, withLookupAndRecord(steps)); break;
    case CauseKind::NewRequestId: experiment.policy.retryAs = RetryAs::Same; break;
    case CauseKind::RecordDeleted:
        experiment.keepSeconds.reset();
        experiment.script.followUps.removeAll(FollowUp::DeleteRecords);
        break;
    case CauseKind::RecordLostInPowerCut:
    case CauseKind::CommitLost:
    case CauseKind::MessageIdReused: experiment.file.synchronous = Synchronous::Extra; break;
    case CauseKind::RecordInMemory: // The record moves to a shared and durable place, in a commit of its own.
        replaceSteps(experiment, withRecordInDatabase(steps));
        experiment.file.synchronous = Synchronous::Extra;
        break;
    case CauseKind::RecordLostInCache:
    case CauseKind::PayloadNotCompared: replaceSteps(experiment, withRecordInDatabase(steps)); break;
    case CauseKind::Race:
    case CauseKind::CrashBeforeRecord:
    case CauseKind::FailureBeforeRecord:
    case CauseKind::CrashAfterRecord:
    case CauseKind::FailureAfterRecord:
    case CauseKind::ServiceDown: commitEffectWithRecord(experiment, cause); break;
    case CauseKind::RepliedEarly:
        steps.move(steps.indexOf(Step::Reply), steps.size() - 1);
        experiment.fault.place = FaultPlace::beforeStep(int(steps.indexOf(Step::Commit))); // The commit is still missing.
        experiment.design.setSteps(steps);
        break;
    case CauseKind::KeyStuck: // The reservation is rolled back with the work.
        replaceSteps(experiment, inOneTransaction(steps));
        break;
    case CauseKind::Overwritten: replaceSteps(experiment, findDesign(u"set-value-version")->steps); break;
    default: return false;
    }
    return true;
}

} // namespace retrylab
