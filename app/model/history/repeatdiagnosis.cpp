#include "model/history/repeatdiagnosis.h"

#include <QMap>

#include <algorithm>
#include <array>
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

/// When the attempt stored its record in the place where the check looks.
int recordedAtFor(const TracedAttempt &attempt, Step check)
{
    return targetOf(check) == StepTarget::Records ? attempt.recordedInFileAt
           : targetOf(check) == StepTarget::Cache ? attempt.recordedInCacheAt
                                                  : attempt.recordedAt;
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

Cause ofUntracedEffect(const RequestTrace &trace, const Cause &cause)
{
    if (trace.hasEarlierEffects)
        return cause.withFault(CauseKind::EarlierRun, 0);
    return trace.changedByOthersAt >= 0 ? cause.withFault(CauseKind::OtherProgram, trace.changedByOthersAt) : cause;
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

const TracedAttempt *findEarlier(const QList<Predecessor> &earlier, const auto &matches)
{
    const auto found = std::ranges::find_if(earlier, [&matches](const Predecessor &one) { return matches(*one.attempt); });
    return found == earlier.end() ? nullptr : found->attempt;
}

/// Lists the known causes, the later ones as alternatives to the first.
QList<Cause> eachSufficient(QList<Cause> causes)
{
    const Cause first = causes.constFirst();
    causes.removeIf([](const Cause &one) { return one.kind == CauseKind::Unknown; });
    for (qsizetype i = 1; i < causes.size(); ++i)
        causes[i].isAlternative = true;
    return causes.isEmpty() ? QList{first} : causes;
}

/// Why no completed record existed at the check. The rules are ordered so that the first one that applies names a fault without
/// which the check would have succeeded. A race is what remains. The kind stays unknown if the record did exist.
Cause whyRecordWasMissing(const RequestTrace &trace, const QList<Predecessor> &earlier, const RequestTrace::Check &check,
                          Cause cause)
{
    const bool isInMemory = targetOf(check.step) == StepTarget::Memory;
    if (const auto *loss = isInMemory || cause.byRelay ? nullptr : recordLossBefore(trace, earlier, check.at))
        return cause.withFault(loss->kind, loss->at);
    const auto hadRecorded = [&check](const TracedAttempt &one) {
        return happenedBefore(recordedAtFor(one, check.step), check.at);
    };
    if (const auto *recorded = findEarlier(earlier, hadRecorded)) {
        if (isInMemory && happenedBefore(recorded->memoryExpiredAt, check.at))
            return cause.withFault(CauseKind::RecordDeleted, recorded->memoryExpiredAt);
        const bool isLostInCut = !isInMemory && recordedAtFor(*recorded, check.step) < trace.powerCutAt &&
                                 trace.powerCutAt < check.at;
        return isLostInCut ? cause.withFault(CauseKind::RecordLostInPowerCut, trace.powerCutAt) : cause;
    }
    const auto hadEnded = [&check](const TracedAttempt &one) { return happenedBefore(one.interruptedAt, check.at); };
    const auto isInterruption = [](const Cause &one) {
        return one.kind == CauseKind::CrashBeforeRecord || one.kind == CauseKind::FailureBeforeRecord;
    };
    qsizetype unexplained = 0; // An interrupted attempt explains one extra effect. Further ones raced with each other.
    for (const Predecessor &one : earlier)
        unexplained += int(hadEnded(*one.attempt)) - int(std::ranges::any_of(one.effect->causes, isInterruption));
    const TracedAttempt *ended = findEarlier(earlier, hadEnded);
    if (ended && (unexplained > 0 || !findEarlier(earlier, std::not_fn(hadEnded))))
        return cause.withFault(ended->crashed ? CauseKind::CrashBeforeRecord : CauseKind::FailureBeforeRecord,
                               ended->interruptedAt);
    if (earlier.isEmpty() || trace.hasEarlierEffects)
        return ofUntracedEffect(trace, cause);
    for (const Predecessor &one : earlier) {
        if (one.attempt->check.at >= 0 && !hadEnded(*one.attempt))
            cause.racingChecks.append(one.attempt->check.lookupAt);
    }
    return cause.withFault(check.tookOver ? CauseKind::LeaseExpired : CauseKind::Race);
}

/// Each reason for which a worker's check could not find an earlier attempt with the same key.
QList<Cause> whyCheckMissed(const RequestTrace &trace, const QList<Predecessor> &earlier, const RequestTrace::Check &check,
                            int worker, const Cause &cause)
{
    if (check.at < 0)
        return {cause.withFault(CauseKind::NoDeduplication)};
    const auto storesThere = [&check](const TracedAttempt &one) { return storesWhatIsChecked(one, check.step); };
    if (!earlier.isEmpty() && !findEarlier(earlier, storesThere)) {
        const auto storesAnywhere = [](const TracedAttempt &one) {
            return std::ranges::any_of(std::array{Step::LookUp, Step::LookUpCache, Step::LookUpMemory, Step::InsertKeyedJob},
                                       [&one](Step lookup) { return storesWhatIsChecked(one, lookup); });
        };
        return {cause.withFault(findEarlier(earlier, storesAnywhere) ? CauseKind::RecordElsewhere : CauseKind::NoRecordStored)};
    }
    QList<Cause> causes{whyRecordWasMissing(trace, earlier, check, cause)};
    const auto *other = findEarlier(earlier, [worker](const TracedAttempt &one) { return one.worker != worker; });
    if (other && targetOf(check.step) == StepTarget::Memory)
        causes.insert(causes.constFirst().kind == CauseKind::Race ? 0 : 1,
                      cause.withFault(CauseKind::RecordInMemory, other->crashed ? other->interruptedAt : -1));
    return causes;
}

/// The check that should have prevented an effect. A primary key also guards the earlier writes of its transaction.
RequestTrace::Check guardOf(const TracedAttempt &attempt, const RequestTrace::Write &write, const TracedEffect &effect)
{
    const bool isClaimedLater = attempt.check.step == Step::InsertRecord && attempt.check.at < effect.seenAt &&
                                effect.what == Counted::Jobs;
    return isClaimedLater ? attempt.check : write.check;
}

Cause blameFor(const TracedAttempt &attempt, const RequestTrace::Write &write, const TracedEffect &effect)
{
    Cause cause = attempt.blame(effect.what);
    cause.check = (write.check.at < 0 ? guardOf(attempt, write, effect) : write.check).lookupAt;
    cause.step = write.at;
    cause.observed = effect.seenAt;
    return cause;
}

/// A new request ID is enough for a duplicate. The other causes are those that would have had the same result with the old ID.
QList<Cause> causesWithNewId(const RequestTrace &trace, const QList<Predecessor> &earlier, const TracedAttempt &attempt,
                             const TracedEffect &effect)
{
    const RequestTrace::Write write = writeOf(trace, attempt, effect);
    const Cause cause = blameFor(attempt, write, effect);
    const auto hasKeyedWrite = [&trace](const Predecessor &one) { return writeOf(trace, *one.attempt, *one.effect).isKeyed; };
    const bool wouldBeStopped = (write.isKeyed && std::ranges::any_of(earlier, hasKeyedWrite)) ||
                                findEarlier(earlier,
                                            [](const TracedAttempt &one) { return one.reservedAt >= 0 && one.recordedAt < 0; });
    QList<Cause> causes;
    if (!wouldBeStopped && !earlier.isEmpty())
        causes = whyCheckMissed(trace, earlier, guardOf(attempt, write, effect), attempt.worker, cause);
    // The check missed a record with another ID, which does not show that a power cut lost it.
    causes.removeIf([&trace](const Cause &one) {
        return one.kind == CauseKind::RecordLostInPowerCut &&
               std::ranges::find(trace.recordLosses, one.fault, &RequestTrace::RecordLoss::at) == trace.recordLosses.end();
    });
    return eachSufficient(causes << cause.withFault(CauseKind::NewRequestId));
}

QList<Cause> causesOfRepetitions(const RequestTrace &trace, const Count &count, const Evidence &evidence)
{
    QMap<int, QList<const TracedEffect *>> byItem;
    for (const TracedEffect &effect : trace.effects) {
        if (effect.what == count.what)
            byItem[effect.item].append(&effect);
    }
    const bool hasItems = count.what == Counted::Jobs && evidence.items > 1;
    qint64 unexplained = hasItems ? evidence.itemsRepeated : count.number - 1;
    QList<Cause> causes;
    for (const QList<const TracedEffect *> &effects : std::as_const(byItem)) {
        // The first effect is not an extra one, unless an effect from outside this run precedes it.
        const bool followsUntraced = hasItems ? trace.hasEarlierEffects : effects.size() < count.number;
        for (const TracedEffect *effect : effects.mid(followsUntraced ? 0 : 1)) {
            causes += effect->causes;
            unexplained -= effect->causes.isEmpty() ? 0 : 1;
        }
    }
    for (; unexplained > 0; --unexplained)
        causes.prepend(ofUntracedEffect(trace, {.effect = count.what}));
    return causes;
}

} // namespace

bool canFindEarlierAttempt(const RequestTrace::Attempt &attempt, Step check)
{
    return targetOf(check) != StepTarget::Memory && storesWhatIsChecked(attempt, check);
}

QList<Cause> diagnoseDuplicate(const RequestTrace &trace, const RequestTrace::Effect &effect)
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
        return {ofUntracedEffect(trace, {.effect = effect.what, .observed = effect.seenAt})};

    const RequestTrace::Write write = writeOf(trace, *own, effect);
    const RequestTrace::Check check = write.check.at < 0 ? guardOf(*own, write, effect) : write.check;
    const Cause cause = blameFor(*own, write, effect);
    if (check.foundResult)
        return {cause};
    QList<Predecessor> withSameId, withOtherId;
    for (const TracedEffect &one : trace.effects) {
        const TracedAttempt *attempt = isSameKind(one) && (!isResent || isSameMessage(one)) ? attemptOf(one) : nullptr;
        if (attempt && attempt != own)
            (attempt->rid == own->rid ? withSameId : withOtherId).append({&one, attempt});
    }
    const bool followsEarlierRun = !isResent && trace.hasEarlierEffects && own->rid != trace.rid;
    if (withSameId.isEmpty() && (!withOtherId.isEmpty() || followsEarlierRun))
        return causesWithNewId(trace, withOtherId, *own, effect);
    return eachSufficient(whyCheckMissed(trace, withSameId, check, own->worker, cause));
}

QList<Cause> duplicateCauses(const RequestTrace &trace, const Evidence &evidence)
{
    QList<Cause> causes;
    for (const Count &count : repeatedEffects(evidence))
        causes += causesOfRepetitions(trace, count, evidence);
    return causes;
}

QList<Cause> diagnoseReuse(const RequestTrace &trace, const RequestTrace &first, const QString &rid)
{
    const auto isUnderKey = [&rid](const RequestTrace &of, const TracedEffect &one) {
        return one.what == Counted::Jobs && one.attempt >= 0 && of.attempts[one.attempt].rid == rid;
    };
    const auto job = std::ranges::find_if(trace.effects, [&](const TracedEffect &one) { return isUnderKey(trace, one); });
    const auto value = std::ranges::find_if(trace.attempts, [&rid](const TracedAttempt &one) {
        return one.rid == rid && one.steps.contains(Step::SetValue) && !one.writes.isEmpty();
    });
    const Step guard = value == trace.attempts.end() ? Step::Reply : value->writes.constFirst().check.step;
    QList<Cause> causes{ofUntracedEffect(trace, {})};
    if (guard == Step::SetValue || guard == Step::CheckVersion) { // One checks nothing, and the other knows only the latest key.
        causes = {value->blame(Counted::Jobs)
                      .withFault(guard == Step::SetValue ? CauseKind::NoDeduplication : CauseKind::NoRecordStored)};
        causes.first().step = value->writes.constFirst().at;
    } else if (job != trace.effects.end()) {
        const TracedAttempt &own = trace.attempts[job->attempt];
        const RequestTrace::Write write = writeOf(trace, own, *job);
        QList<Predecessor> earlier;
        for (const TracedEffect &one : first.effects) {
            if (isUnderKey(first, one))
                earlier.append({&one, &first.attempts[one.attempt]});
        }
        causes = eachSufficient(
            whyCheckMissed(first, earlier, guardOf(own, write, *job), own.worker, blameFor(own, write, *job)));
    }
    for (Cause &cause : causes)
        cause.harm = Verdict::ReusedId;
    return causes;
}

} // namespace retrylab
