#include "model/history/diagnosis.h"

#include <QMap>

#include <algorithm>
#include <functional>

namespace retrylab {

namespace {

using TracedAttempt = RequestTrace::Attempt;
using TracedEffect = RequestTrace::Effect;

/// An earlier effect of the request, with the attempt whose record should have prevented a repetition.
struct Predecessor
{
    const TracedEffect *effect;
    const TracedAttempt *attempt;
};

bool happenedBefore(int event, int limit)
{
    return event >= 0 && event < limit;
}

/// Whether the attempt's design stores what the check looks for.
bool storesWhatIsChecked(const TracedAttempt &attempt, Step check)
{
    return attempt.message || std::ranges::any_of(attempt.steps, [check](Step step) {
               if (check == Step::ChargeWithKey)
                   return step == check;
               return usesJobKey(check) ? usesJobKey(step) && isWrite(step) : writesTo(step, targetOf(check));
           });
}

/// The step with which an attempt made an effect, and the check that preceded it.
RequestTrace::Write writeOf(const RequestTrace &trace, const TracedAttempt &attempt, const TracedEffect &effect)
{
    const qint64 id = effect.relay >= 0 ? trace.attempts[effect.relay].message.value_or(0) : effect.id;
    const auto found = std::ranges::find_if(
        attempt.writes, [&](const RequestTrace::Write &one) { return one.what == effect.what && one.id == id; });
    // A service call, or an autocommit step that was killed before it could report.
    return found == attempt.writes.end() ? RequestTrace::Write{effect.what, id, effect.seenAt, attempt.check} : *found;
}

Cause causeAt(const TracedAttempt &attempt, Counted effect)
{
    return {.effect = effect, .client = attempt.client, .tryNo = attempt.tryNo, .byRelay = attempt.message.has_value()};
}

Cause withFault(Cause cause, CauseKind kind, int fault = -1)
{
    cause.kind = kind;
    cause.fault = fault;
    return cause;
}

Cause ofUntracedEffect(const RequestTrace &trace, const Cause &cause)
{
    if (trace.hasEarlierEffects)
        return withFault(cause, CauseKind::EarlierRun, 0);
    return trace.changedByOthersAt >= 0 ? withFault(cause, CauseKind::OtherProgram, trace.changedByOthersAt) : cause;
}

/// The latest loss of the record between an effect that still exists and the check.
const RequestTrace::RecordLoss *recordLossBefore(const RequestTrace &trace, const QList<Predecessor> &earlier, int check)
{
    for (auto loss = trace.recordLosses.crbegin(); loss != trace.recordLosses.crend(); ++loss) {
        const auto existed = [&loss](const Predecessor &one) { return one.effect->seenAt <= loss->at; };
        if (loss->at < check && (trace.hasEarlierEffects || std::ranges::any_of(earlier, existed)))
            return &*loss;
    }
    return nullptr;
}

/// Why the check found no completed record. The rules are ordered so that the first one that applies names a fault without
/// which the check would have succeeded. A race is what remains.
Cause whyCheckMissed(const RequestTrace &trace, const QList<Predecessor> &earlier, const RequestTrace::Check &check, int worker,
                     Cause cause)
{
    const auto findEarlier = [&earlier](auto matches) -> const TracedAttempt * {
        const auto found = std::ranges::find_if(earlier, [&matches](const Predecessor &one) { return matches(*one.attempt); });
        return found == earlier.end() ? nullptr : found->attempt;
    };
    const bool isInMemory = targetOf(check.step) == StepTarget::Memory;
    if (!earlier.isEmpty() && !findEarlier([&](const TracedAttempt &one) { return storesWhatIsChecked(one, check.step); }))
        return withFault(cause, CauseKind::NoRecordStored);
    // Neither another order nor a later crash would have let it see that key.
    if (const auto *other = findEarlier([worker](const TracedAttempt &one) { return one.worker != worker; }); other && isInMemory)
        return withFault(cause, CauseKind::RecordInMemory, other->crashed ? other->interruptedAt : -1);
    if (const auto *loss = isInMemory || cause.byRelay ? nullptr : recordLossBefore(trace, earlier, check.at))
        return withFault(cause, loss->kind, loss->at);
    if (const auto *recorded = findEarlier([&](const TracedAttempt &one) { return happenedBefore(one.recordedAt, check.at); })) {
        if (recorded->recordedAt < trace.powerCutAt && trace.powerCutAt < check.at)
            return withFault(cause, CauseKind::RecordLostInPowerCut, trace.powerCutAt);
        return cause;
    }
    const auto hadEnded = [&check](const TracedAttempt &one) { return happenedBefore(one.interruptedAt, check.at); };
    qsizetype unexplained = 0; // An interrupted attempt explains one extra effect. Further ones raced with each other.
    for (const Predecessor &one : earlier) {
        const CauseKind kind = one.effect->cause ? one.effect->cause->kind : CauseKind::Unknown;
        unexplained += hadEnded(*one.attempt) ? 1 : 0;
        unexplained -= kind == CauseKind::CrashBeforeRecord || kind == CauseKind::FailureBeforeRecord ? 1 : 0;
    }
    const TracedAttempt *ended = findEarlier(hadEnded);
    if (ended && (unexplained > 0 || !findEarlier(std::not_fn(hadEnded))))
        return withFault(cause, ended->crashed ? CauseKind::CrashBeforeRecord : CauseKind::FailureBeforeRecord,
                         ended->interruptedAt);
    if (earlier.isEmpty() || trace.hasEarlierEffects)
        return ofUntracedEffect(trace, cause);
    for (const Predecessor &one : earlier) {
        if (one.attempt->check.at >= 0 && !hadEnded(*one.attempt))
            cause.racingChecks.append(one.attempt->check.lookupAt);
    }
    return withFault(cause, check.tookOver ? CauseKind::LeaseExpired : CauseKind::Race);
}

/// The latest attempt that ended early and left something behind.
const TracedAttempt *interruptedAttempt(const RequestTrace &trace)
{
    for (auto index = trace.attempts.size() - 1; index >= 0; --index) {
        const TracedAttempt &attempt = trace.attempts[index];
        if (attempt.interruptedAt < 0 || attempt.isFinished)
            continue;
        const bool hasEffect = std::ranges::find(trace.effects, index, &TracedEffect::attempt) != trace.effects.end();
        const bool promised = attempt.repliedAt >= 0 && !attempt.check.foundResult;
        if (hasEffect || promised || attempt.recordedAt >= 0 || attempt.reservedAt >= 0)
            return &attempt;
    }
    return nullptr;
}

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

CauseKind kindOfInterruption(const TracedAttempt &attempt, const Evidence &evidence)
{
    if (attempt.repliedAt >= 0 && (!evidence.hasEveryJob() || evidence.lacksOutside()))
        return CauseKind::RepliedEarly;
    if (attempt.recordedAt >= 0 || (evidence.elsewhere > 0 && evidence.lacksOutside())) // A job with a key is its own record.
        return attempt.crashed ? CauseKind::CrashAfterRecord : CauseKind::FailureAfterRecord;
    if (attempt.reservedAt >= 0 && evidence.inProgress > 0)
        return CauseKind::KeyStuck;
    return attempt.crashed ? CauseKind::CrashBeforeRecord : CauseKind::FailureBeforeRecord;
}

} // namespace

bool canFindEarlierAttempt(const RequestTrace::Attempt &attempt, Step check)
{
    return targetOf(check) != StepTarget::Memory && storesWhatIsChecked(attempt, check);
}

bool isGuarded(const RequestTrace &trace, const RequestTrace::Effect &effect)
{
    if (effect.attempt < 0)
        return true; // Not made by an attempt of this run.
    const TracedAttempt &attempt = trace.attempts[effect.attempt];
    const RequestTrace::Check check = writeOf(trace, attempt, effect).check;
    return check.at >= 0 && canFindEarlierAttempt(attempt, check.step);
}

Cause diagnoseDuplicate(const RequestTrace &trace, const RequestTrace::Effect &effect)
{
    const auto isSameKind = [&effect](const TracedEffect &one) { return one.what == effect.what && one.item == effect.item; };
    const auto isSameMessage = [&](const TracedEffect &one) {
        return one.relay >= 0 && effect.relay >= 0 && trace.attempts[one.relay].message == trace.attempts[effect.relay].message;
    };
    // A relay is responsible if it sent one message twice, and a worker if it inserted a second message.
    const bool isResent = std::ranges::any_of(trace.effects, isSameMessage);
    const auto attemptOf = [&](const TracedEffect &one) {
        const int index = isResent ? one.relay : one.attempt;
        return index < 0 ? nullptr : &trace.attempts[index];
    };
    const TracedAttempt *own = attemptOf(effect);
    if (!own)
        return ofUntracedEffect(trace, {.effect = effect.what, .observed = effect.seenAt});

    const RequestTrace::Write write = writeOf(trace, *own, effect);
    // A primary key also guards the earlier writes of its transaction.
    const bool isClaimedLater = write.check.at < 0 && own->check.step == Step::InsertRecord && own->check.at < effect.seenAt &&
                                effect.what == Counted::Jobs;
    const RequestTrace::Check &check = isClaimedLater ? own->check : write.check;
    Cause cause = causeAt(*own, effect.what);
    cause.check = check.lookupAt;
    cause.step = write.at;
    cause.observed = effect.seenAt;
    if (check.at < 0)
        return withFault(cause, CauseKind::NoDeduplication);
    if (check.foundResult)
        return cause;

    QList<Predecessor> earlier;
    bool hasOtherId = !isResent && trace.hasEarlierEffects && own->rid != trace.rid;
    for (const TracedEffect &one : trace.effects) {
        const TracedAttempt *attempt = isSameKind(one) && (!isResent || isSameMessage(one)) ? attemptOf(one) : nullptr;
        if (attempt && attempt->rid != own->rid)
            hasOtherId = true;
        else if (attempt && attempt != own)
            earlier.append({&one, attempt});
    }
    if (earlier.isEmpty() && hasOtherId)
        return withFault(cause, CauseKind::NewRequestId);
    return whyCheckMissed(trace, earlier, check, own->worker, cause);
}

QList<Cause> duplicateCauses(const RequestTrace &trace, const Evidence &evidence)
{
    const Count count = decisive(evidence);
    QMap<int, QList<const TracedEffect *>> byItem;
    for (const TracedEffect &effect : trace.effects) {
        if (effect.what == count.what)
            byItem[effect.item].append(&effect);
    }
    const bool hasItems = count.what == Counted::Jobs && evidence.items > 1;
    QList<Cause> causes;
    for (const QList<const TracedEffect *> &effects : std::as_const(byItem)) {
        // The first effect is not an extra one, unless an effect from outside this run precedes it.
        const bool followsUntraced = hasItems ? trace.hasEarlierEffects : effects.size() < count.number;
        for (const TracedEffect *effect : effects.mid(followsUntraced ? 0 : 1)) {
            if (effect->cause)
                causes.append(*effect->cause);
        }
    }
    const qint64 extra = hasItems ? evidence.itemsRepeated : count.number - 1;
    while (causes.size() < extra)
        causes.prepend(ofUntracedEffect(trace, {.effect = count.what}));
    return causes;
}

std::optional<Cause> diagnoseIncomplete(const RequestTrace &trace, const Evidence &evidence)
{
    const Counted missing = decisive(evidence).what;
    const TracedAttempt *interrupted = interruptedAttempt(trace);
    Cause cause = interrupted ? causeAt(*interrupted, missing) : Cause{.effect = missing};
    cause.observed = trace.acknowledgedAt;
    const auto replay = std::find_if(trace.attempts.crbegin(), trace.attempts.crend(),
                                     [](const TracedAttempt &one) { return one.check.foundResult && one.repliedAt >= 0; });
    if (replay != trace.attempts.crend())
        cause.check = replay->check.at;

    const bool lacksEffect = !evidence.hasEveryJob() || evidence.lacksOutside();
    const int interruptedAt = interrupted ? interrupted->interruptedAt : -1;
    if (evidence.undone)
        return withFault(cause, CauseKind::Overwritten, trace.overwrittenAt);
    if (missing == Counted::Charges && trace.refundedAt >= 0)
        return withFault(cause, CauseKind::Refunded, trace.refundedAt);
    if (trace.changedByOthersAt > interruptedAt)
        return withFault(cause, CauseKind::OtherProgram, trace.changedByOthersAt);
    if (missing == Counted::Mails && trace.ignoredAt >= 0)
        return withFault(cause, CauseKind::MessageIdReused, trace.ignoredAt);
    const auto skips = [missing](const TracedAttempt &one) { return one.message || alwaysSkips(one.steps, missing); };
    if (lacksEffect && !trace.attempts.isEmpty() && std::ranges::all_of(trace.attempts, skips))
        return withFault(cause, CauseKind::SkippedByDesign);
    if (lacksEffect && trace.lostInPowerCutAt > interruptedAt)
        return withFault(cause, CauseKind::CommitLost, trace.lostInPowerCutAt);
    if (const auto loss = trace.recordLosses.value(trace.recordLosses.size() - 1);
        !lacksEffect && evidence.records == 0 && loss.at > interruptedAt)
        return withFault(cause, loss.kind, loss.at);
    if (interrupted)
        return withFault(cause, kindOfInterruption(*interrupted, evidence), interruptedAt);
    if (trace.hasEarlierEffects)
        return withFault(cause, CauseKind::EarlierRun, 0);
    return std::nullopt;
}

} // namespace retrylab
