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
        experiment.fault.place = FaultPlace::beforeStep(int(moved));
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

} // namespace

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
