#include "model/history/lossdiagnosis.h"

#include <algorithm>

namespace retrylab {

namespace {

/// The latest attempt that ended early and left something behind.
const RequestTrace::Attempt *interruptedAttempt(const RequestTrace &trace)
{
    for (auto index = trace.attempts.size() - 1; index >= 0; --index) {
        const RequestTrace::Attempt &attempt = trace.attempts[index];
        if (attempt.interruptedAt < 0 || attempt.isFinished)
            continue;
        const bool hasEffect = std::ranges::find(trace.effects, index, &RequestTrace::Effect::attempt) != trace.effects.end();
        const bool promised = attempt.repliedAt >= 0 && !attempt.check.foundResult;
        if (hasEffect || promised || attempt.recordedAt >= 0 || attempt.reservedAt >= 0)
            return &attempt;
    }
    return nullptr;
}

CauseKind kindOfInterruption(const RequestTrace::Attempt &attempt, const Evidence &evidence)
{
    if (attempt.repliedAt >= 0 && (!evidence.hasEveryJob() || evidence.lacksOutside()))
        return CauseKind::RepliedEarly;
    if (attempt.recordedAt >= 0 || (evidence.elsewhere > 0 && evidence.lacksOutside())) // A job with a key is its own record.
        return attempt.crashed ? CauseKind::CrashAfterRecord : CauseKind::FailureAfterRecord;
    if (attempt.reservedAt >= 0 && evidence.inProgress > 0)
        return CauseKind::KeyStuck;
    return attempt.crashed ? CauseKind::CrashBeforeRecord : CauseKind::FailureBeforeRecord;
}

/// The latest attempt that replied with a stored result, or null.
const RequestTrace::Attempt *replayingAttempt(const RequestTrace &trace)
{
    const auto found = std::find_if(trace.attempts.crbegin(), trace.attempts.crend(),
                                    [](const RequestTrace::Attempt &one) { return one.check.foundResult && one.repliedAt >= 0; });
    return found == trace.attempts.crend() ? nullptr : &*found;
}

/// Whether a lookup can only have found the record of another operation.
bool hasReplayedOtherResult(const RequestTrace &trace, const Evidence &evidence)
{
    return evidence.sharesKey && evidence.acknowledged && evidence.records == 0 && replayingAttempt(trace) &&
           std::ranges::none_of(trace.attempts, [](const RequestTrace::Attempt &one) { return one.recordedAt >= 0; });
}

/// The causes that an interrupted attempt would not explain. `cause` has the events.
std::optional<Cause> causeBesidesInterruption(const RequestTrace &trace, const Evidence &evidence, const Cause &cause,
                                              int interruptedAt)
{
    const bool lacksEffect = !missingEffects(evidence).isEmpty();
    if (evidence.undone)
        return cause.withFault(CauseKind::Overwritten, trace.overwrittenAt);
    if (cause.effect == Counted::Charges && trace.refundedAt >= 0)
        return cause.withFault(CauseKind::Refunded, trace.refundedAt);
    if (trace.changedByOthersAt > interruptedAt)
        return cause.withFault(CauseKind::OtherProgram, trace.changedByOthersAt);
    if (cause.effect == Counted::Mails && trace.ignoredAt >= 0)
        return cause.withFault(CauseKind::MessageIdReused, trace.ignoredAt);
    const auto skips = [&cause](const RequestTrace::Attempt &one) { return one.message || alwaysSkips(one.steps, cause.effect); };
    if (lacksEffect && !trace.attempts.isEmpty() && std::ranges::all_of(trace.attempts, skips))
        return cause.withFault(CauseKind::SkippedByDesign);
    if (lacksEffect && trace.lostInPowerCutAt > interruptedAt)
        return cause.withFault(CauseKind::CommitLost, trace.lostInPowerCutAt);
    if (const auto *replay = replayingAttempt(trace);
        lacksEffect && replay && replay->repliedAt < replay->check.at && hasReplayedOtherResult(trace, evidence))
        return cause.withFault(CauseKind::RepliedEarly, replay->check.at); // It could no longer reject the payload.
    if (lacksEffect && hasReplayedOtherResult(trace, evidence))
        return cause.withFault(CauseKind::PayloadNotCompared);
    const auto loss = trace.recordLosses.value(trace.recordLosses.size() - 1);
    if (!lacksEffect && evidence.records == evidence.inProgress && loss.at > interruptedAt)
        return cause.withFault(loss.kind, loss.at);
    return std::nullopt;
}

} // namespace

bool alwaysSkips(const QList<Step> &steps, Counted effect)
{
    const auto makesEffect = [effect](Step step) {
        return effect == Counted::Jobs      ? storesJob(step)
               : effect == Counted::Charges ? writesTo(step, StepTarget::Payments)
                                            : step == Step::SendMail || step == Step::InsertOutbox;
    };
    const QList<Step> before(steps.begin(), std::find_if(steps.rbegin(), steps.rend(), makesEffect).base());
    const auto findsOwn = [&before](Step write, Step lookup) {
        return before.contains(write) && before.indexOf(write) < before.lastIndexOf(lookup);
    };
    return (before.isEmpty() && effect == Counted::Jobs) || findsOwn(Step::InsertRecord, Step::LookUp) ||
           findsOwn(Step::KeepInCache, Step::LookUpCache) || findsOwn(Step::Remember, Step::LookUpMemory);
}

QList<Cause> diagnoseIncomplete(const RequestTrace &trace, const Evidence &evidence, bool isServiceDown)
{
    const Counted missing = missingEffects(evidence).value(0, Counted::Jobs);
    const RequestTrace::Attempt *interrupted = interruptedAttempt(trace);
    Cause cause = interrupted ? interrupted->blame(missing) : Cause{.effect = missing};
    cause.harm = harmsOf(evidence).contains(Verdict::Lost) ? Verdict::Lost : Verdict::Half;
    cause.observed = trace.acknowledgedAt;
    if (const RequestTrace::Attempt *replay = replayingAttempt(trace))
        cause.check = replay->check.at;

    const auto other = causeBesidesInterruption(trace, evidence, cause, interrupted ? interrupted->interruptedAt : -1);
    if (!interrupted && !other)
        return trace.hasEarlierEffects ? QList{cause.withFault(CauseKind::EarlierRun, 0)} : QList<Cause>();
    if (!interrupted)
        return {*other};
    cause = cause.withFault(kindOfInterruption(*interrupted, evidence), interrupted->interruptedAt);
    if (isServiceDown && missing != Counted::Jobs && cause.kind == CauseKind::CrashAfterRecord)
        cause.kind = CauseKind::ServiceDown;
    if (!other)
        return {cause};
    // Had the commit survived, its record would have promised an external effect that the attempt had not made yet.
    cause.isAlternative = other->kind == CauseKind::CommitLost && interrupted->recordedAt >= 0 && evidence.lacksOutside();
    return cause.isAlternative ? QList{*other, cause} : QList{*other};
}

} // namespace retrylab
