#include "model/history/lossdiagnosis.h"

#include <algorithm>

namespace retrylab {

namespace {

/// The latest attempt that ended early and left something behind.
const RequestHistory::Attempt *interruptedAttempt(const RequestHistory &history)
{
    for (auto index = history.attempts.size() - 1; index >= 0; --index) {
        const RequestHistory::Attempt &attempt = history.attempts[index];
        if (attempt.interruptedAt < 0 || attempt.isFinished)
            continue;
        const bool hasEffect = std::ranges::find(history.effects, index, &RequestHistory::Effect::attempt) !=
                               history.effects.end();
        const bool promised = attempt.repliedAt >= 0 && !attempt.check.foundResult;
        if (hasEffect || promised || attempt.recordedAt >= 0 || attempt.reservedAt >= 0)
            return &attempt;
    }
    return nullptr;
}

CauseKind kindOfInterruption(const RequestHistory::Attempt &attempt, const Evidence &evidence)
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
const RequestHistory::Attempt *replayingAttempt(const RequestHistory &history)
{
    const auto found = std::find_if(history.attempts.crbegin(), history.attempts.crend(), [](const RequestHistory::Attempt &one) {
        return one.check.foundResult && one.repliedAt >= 0;
    });
    return found == history.attempts.crend() ? nullptr : &*found;
}

/// Whether a lookup can only have found the record of another operation.
bool hasReplayedOtherResult(const RequestHistory &history, const Evidence &evidence)
{
    return evidence.sharesKey && evidence.acknowledged && evidence.records == 0 && replayingAttempt(history) &&
           std::ranges::none_of(history.attempts, [](const RequestHistory::Attempt &one) { return one.recordedAt >= 0; });
}

/// The causes that an interrupted attempt would not explain. `cause` has the events.
std::optional<Cause> causeBesidesInterruption(const RequestHistory &history, const Evidence &evidence, const Cause &cause,
                                              int interruptedAt)
{
    const bool lacksEffect = !missingEffects(evidence).isEmpty();
    if (evidence.undone)
        return cause.withFault(CauseKind::Overwritten, history.overwrittenAt);
    if (cause.effect == Counted::Charges && history.refundedAt >= 0)
        return cause.withFault(CauseKind::Refunded, history.refundedAt);
    if (history.changedByOthersAt > interruptedAt)
        return cause.withFault(CauseKind::OtherProgram, history.changedByOthersAt);
    if (cause.effect == Counted::Mails && history.ignoredAt >= 0)
        return cause.withFault(CauseKind::MessageIdReused, history.ignoredAt);
    const auto skips = [&cause](const RequestHistory::Attempt &one) {
        return one.message || alwaysSkips(one.steps, cause.effect);
    };
    if (lacksEffect && !history.attempts.isEmpty() && std::ranges::all_of(history.attempts, skips))
        return cause.withFault(CauseKind::SkippedByDesign);
    if (lacksEffect && history.lostInPowerCutAt > interruptedAt)
        return cause.withFault(CauseKind::CommitLost, history.lostInPowerCutAt);
    if (const auto *replay = replayingAttempt(history);
        lacksEffect && replay && replay->repliedAt < replay->check.at && hasReplayedOtherResult(history, evidence))
        return cause.withFault(CauseKind::RepliedEarly, replay->check.at); // It could no longer reject the payload.
    if (lacksEffect && hasReplayedOtherResult(history, evidence))
        return cause.withFault(CauseKind::PayloadNotCompared);
    const auto loss = history.recordLosses.value(history.recordLosses.size() - 1);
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

QList<Cause> diagnoseIncomplete(const RequestHistory &history, const Evidence &evidence, bool isServiceDown)
{
    const Counted missing = missingEffects(evidence).value(0, Counted::Jobs);
    const RequestHistory::Attempt *interrupted = interruptedAttempt(history);
    Cause cause = interrupted ? interrupted->blame(missing) : Cause{.effect = missing};
    cause.harm = harmsOf(evidence).contains(Verdict::Lost) ? Verdict::Lost : Verdict::Half;
    cause.observed = history.acknowledgedAt;
    if (const RequestHistory::Attempt *replay = replayingAttempt(history))
        cause.check = replay->check.at;

    const auto other = causeBesidesInterruption(history, evidence, cause, interrupted ? interrupted->interruptedAt : -1);
    if (!interrupted && !other)
        return history.hasEarlierEffects ? QList{cause.withFault(CauseKind::EarlierRun, 0)} : QList<Cause>();
    if (!interrupted)
        return {*other};
    cause = cause.withFault(kindOfInterruption(*interrupted, evidence), interrupted->interruptedAt);
    if (isServiceDown && missing != Counted::Jobs && cause.kind == CauseKind::CrashAfterRecord)
        cause.kind = CauseKind::ServiceDown;
    if (!other)
        return {cause};
    // Had the commit survived, its record would have promised an external effect that the attempt had not made yet.
    const bool wroteOutbox = std::ranges::count(interrupted->writes, Counted::Mails, &RequestHistory::Write::what) > 0;
    cause.isAlternative = other->kind == CauseKind::CommitLost && interrupted->recordedAt >= 0 && evidence.lacksOutside() &&
                          !(wroteOutbox && missingEffects(evidence).count(Counted::Charges) == 0);
    return cause.isAlternative ? QList{*other, cause} : QList{*other};
}

} // namespace retrylab
