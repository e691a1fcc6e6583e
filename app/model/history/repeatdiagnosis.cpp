#include "model/history/repeatdiagnosis.h"

#include <QMap>

#include <algorithm>
#include <array>
#include <functional>

namespace retrylab {

namespace {

using PastAttempt = RequestHistory::Attempt;
using PastEffect = RequestHistory::Effect;

/// An earlier effect of the request, with the attempt whose record should have prevented a repetition.
struct Predecessor
{
    const PastEffect *effect;
    const PastAttempt *attempt;
};

bool happenedBefore(int event, int limit)
{
    return event >= 0 && event < limit;
}

/// Whether the attempt's design stores what the check looks for.
bool storesWhatIsChecked(const PastAttempt &attempt, Step check)
{
    return attempt.message || std::ranges::any_of(attempt.steps, [check](Step step) {
               if (check == Step::ChargeWithKey)
                   return step == check;
               return usesJobKey(check) ? usesJobKey(step) && isWrite(step) : writesTo(step, targetOf(check));
           });
}

/// When the attempt stored its record in the place where the check looks.
int recordedAtFor(const PastAttempt &attempt, Step check)
{
    return targetOf(check) == StepTarget::Records ? attempt.recordedInFileAt
           : targetOf(check) == StepTarget::Cache ? attempt.recordedInCacheAt
                                                  : attempt.recordedAt;
}

/// The step with which an attempt made an effect, and the check that preceded it.
RequestHistory::Write writeOf(const RequestHistory &history, const PastAttempt &attempt, const PastEffect &effect)
{
    const qint64 id = effect.relay >= 0 ? history.attempts[effect.relay].message.value_or(0) : effect.id;
    const auto found = std::ranges::find_if(
        attempt.writes, [&](const RequestHistory::Write &one) { return one.what == effect.what && one.id == id; });
    // A service call, or an autocommit step that was killed before it could report.
    return found == attempt.writes.end() ? RequestHistory::Write{effect.what, id, effect.seenAt, attempt.check} : *found;
}

Cause ofUnattributedEffect(const RequestHistory &history, const Cause &cause)
{
    if (history.hasEarlierEffects)
        return cause.withFault(CauseKind::EarlierRun, 0);
    return history.changedByOthersAt >= 0 ? cause.withFault(CauseKind::OtherProgram, history.changedByOthersAt) : cause;
}

/// The latest loss of the record between an effect that still exists and the check.
const RequestHistory::RecordLoss *recordLossBefore(const RequestHistory &history, const QList<Predecessor> &earlier, int check)
{
    for (auto loss = history.recordLosses.crbegin(); loss != history.recordLosses.crend(); ++loss) {
        const auto existed = [&loss](const Predecessor &one) {
            const bool wasInOutbox = one.effect->relay >= 0 && happenedBefore(one.attempt->recordedInFileAt, loss->at);
            return one.effect->seenAt <= loss->at || wasInOutbox;
        };
        if (loss->at < check && (history.hasEarlierEffects || std::ranges::any_of(earlier, existed)))
            return &*loss;
    }
    return nullptr;
}

const PastAttempt *findEarlier(const QList<Predecessor> &earlier, const auto &matches)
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
Cause whyRecordWasMissing(const RequestHistory &history, const QList<Predecessor> &earlier, const RequestHistory::Check &check,
                          Cause cause)
{
    const bool isInMemory = targetOf(check.step) == StepTarget::Memory;
    if (const auto *loss = isInMemory || cause.byRelay ? nullptr : recordLossBefore(history, earlier, check.at))
        return cause.withFault(loss->kind, loss->at);
    const auto hadRecorded = [&check](const PastAttempt &one) {
        return happenedBefore(recordedAtFor(one, check.step), check.at);
    };
    if (const auto *recorded = findEarlier(earlier, hadRecorded)) {
        if (isInMemory && happenedBefore(recorded->memoryExpiredAt, check.at))
            return cause.withFault(CauseKind::RecordDeleted, recorded->memoryExpiredAt);
        const bool isLostInCut = !isInMemory && recordedAtFor(*recorded, check.step) < history.powerCutAt &&
                                 history.powerCutAt < check.at;
        return isLostInCut ? cause.withFault(CauseKind::RecordLostInPowerCut, history.powerCutAt) : cause;
    }
    const auto hadEnded = [&check](const PastAttempt &one) { return happenedBefore(one.interruptedAt, check.at); };
    const auto isInterruption = [](const Cause &one) {
        return one.kind == CauseKind::CrashBeforeRecord || one.kind == CauseKind::FailureBeforeRecord;
    };
    qsizetype unexplained = 0; // An interrupted attempt explains one extra effect. Further ones raced with each other.
    for (const Predecessor &one : earlier)
        unexplained += int(hadEnded(*one.attempt)) - int(std::ranges::any_of(one.effect->causes, isInterruption));
    const PastAttempt *ended = findEarlier(earlier, hadEnded);
    if (ended && (unexplained > 0 || !findEarlier(earlier, std::not_fn(hadEnded))))
        return cause.withFault(ended->crashed ? CauseKind::CrashBeforeRecord : CauseKind::FailureBeforeRecord,
                               ended->interruptedAt);
    if (earlier.isEmpty() || history.hasEarlierEffects)
        return ofUnattributedEffect(history, cause);
    for (const Predecessor &one : earlier) {
        if (one.attempt->check.at >= 0 && !hadEnded(*one.attempt))
            cause.racingChecks.append(one.attempt->check.lookupAt);
    }
    return cause.withFault(check.tookOver ? CauseKind::LeaseExpired : CauseKind::Race);
}

/// Each reason for which a worker's check could not find an earlier attempt with the same key.
QList<Cause> whyCheckMissed(const RequestHistory &history, const QList<Predecessor> &earlier, const RequestHistory::Check &check,
                            int worker, const Cause &cause)
{
    if (check.at < 0)
        return {cause.withFault(CauseKind::NoDeduplication)};
    const auto storesThere = [&check](const PastAttempt &one) { return storesWhatIsChecked(one, check.step); };
    if (!earlier.isEmpty() && !findEarlier(earlier, storesThere)) {
        const auto storesAnywhere = [](const PastAttempt &one) {
            return std::ranges::any_of(std::array{Step::LookUp, Step::LookUpCache, Step::LookUpMemory, Step::InsertKeyedJob},
                                       [&one](Step lookup) { return storesWhatIsChecked(one, lookup); });
        };
        return {cause.withFault(findEarlier(earlier, storesAnywhere) ? CauseKind::RecordElsewhere : CauseKind::NoRecordStored)};
    }
    QList<Cause> causes{whyRecordWasMissing(history, earlier, check, cause)};
    const auto *other = findEarlier(earlier, [worker](const PastAttempt &one) { return one.worker != worker; });
    if (other && targetOf(check.step) == StepTarget::Memory)
        causes.insert(causes.constFirst().kind == CauseKind::Race ? 0 : 1,
                      cause.withFault(CauseKind::RecordInMemory, other->crashed ? other->interruptedAt : -1));
    return causes;
}

/// The check that should have prevented an effect. A primary key also guards the earlier writes of its transaction.
RequestHistory::Check guardOf(const PastAttempt &attempt, const RequestHistory::Write &write, const PastEffect &effect)
{
    const bool isClaimedLater = attempt.check.step == Step::InsertRecord && attempt.check.at < effect.seenAt &&
                                effect.what == Counted::Jobs;
    return isClaimedLater ? attempt.check : write.check;
}

Cause blameFor(const PastAttempt &attempt, const RequestHistory::Write &write, const PastEffect &effect)
{
    Cause cause = attempt.blame(effect.what);
    cause.check = (write.check.at < 0 ? guardOf(attempt, write, effect) : write.check).lookupAt;
    cause.step = write.at;
    cause.observed = effect.seenAt;
    return cause;
}

/// A new request ID is enough for a duplicate. The other causes are those that would have had the same result with the old ID.
QList<Cause> causesWithNewId(const RequestHistory &history, const QList<Predecessor> &earlier, const PastAttempt &attempt,
                             const PastEffect &effect)
{
    const RequestHistory::Write write = writeOf(history, attempt, effect);
    const Cause cause = blameFor(attempt, write, effect);
    const auto hasKeyedWrite = [&history](const Predecessor &one) { return writeOf(history, *one.attempt, *one.effect).isKeyed; };
    const bool wouldBeStopped = (write.isKeyed && std::ranges::any_of(earlier, hasKeyedWrite)) ||
                                findEarlier(earlier,
                                            [](const PastAttempt &one) { return one.reservedAt >= 0 && one.recordedAt < 0; });
    QList<Cause> causes;
    if (!wouldBeStopped && !earlier.isEmpty())
        causes = whyCheckMissed(history, earlier, guardOf(attempt, write, effect), attempt.worker, cause);
    // The check missed a record with another ID, which does not show that a power cut lost it.
    causes.removeIf([&history](const Cause &one) {
        return one.kind == CauseKind::RecordLostInPowerCut &&
               std::ranges::find(history.recordLosses, one.fault, &RequestHistory::RecordLoss::at) == history.recordLosses.end();
    });
    return eachSufficient(causes << cause.withFault(CauseKind::NewRequestId));
}

QList<Cause> causesOfRepetitions(const RequestHistory &history, const Count &count, const Evidence &evidence)
{
    QMap<int, QList<const PastEffect *>> byItem;
    for (const PastEffect &effect : history.effects) {
        if (effect.what == count.what)
            byItem[effect.item].append(&effect);
    }
    const bool hasItems = count.what == Counted::Jobs && evidence.items > 1;
    qint64 unexplained = hasItems ? evidence.itemsRepeated : count.number - 1;
    QList<Cause> causes;
    for (const QList<const PastEffect *> &effects : std::as_const(byItem)) {
        // The first effect is not an extra one, unless an effect from outside this run precedes it.
        const bool followsUnattributed = hasItems ? history.hasEarlierEffects : effects.size() < count.number;
        for (const PastEffect *effect : effects.mid(followsUnattributed ? 0 : 1)) {
            causes += effect->causes;
            unexplained -= effect->causes.isEmpty() ? 0 : 1;
        }
    }
    for (; unexplained > 0; --unexplained)
        causes.prepend(ofUnattributedEffect(history, {.effect = count.what}));
    return causes;
}

} // namespace

bool canFindEarlierAttempt(const RequestHistory::Attempt &attempt, Step check)
{
    return targetOf(check) != StepTarget::Memory && storesWhatIsChecked(attempt, check);
}

QList<Cause> diagnoseDuplicate(const RequestHistory &history, const RequestHistory::Effect &effect)
{
    const auto isSameKind = [&effect](const PastEffect &one) { return one.what == effect.what && one.item == effect.item; };
    const auto isSameMessage = [&](const PastEffect &one) {
        return one.relay >= 0 && effect.relay >= 0 &&
               history.attempts[one.relay].message == history.attempts[effect.relay].message;
    };
    // A relay is responsible if it sent one message twice, and a worker if it inserted a second message.
    const bool isResent = std::ranges::any_of(history.effects, isSameMessage);
    const auto attemptOf = [&](const PastEffect &one) {
        const int index = isResent ? one.relay : one.attempt;
        return index < 0 ? nullptr : &history.attempts[index];
    };
    const PastAttempt *own = attemptOf(effect);
    if (!own)
        return {ofUnattributedEffect(history, {.effect = effect.what, .observed = effect.seenAt})};

    const RequestHistory::Write write = writeOf(history, *own, effect);
    const RequestHistory::Check check = write.check.at < 0 ? guardOf(*own, write, effect) : write.check;
    const Cause cause = blameFor(*own, write, effect);
    if (check.foundResult)
        return {cause};
    QList<Predecessor> withSameId, withOtherId;
    for (const PastEffect &one : history.effects) {
        const PastAttempt *attempt = isSameKind(one) && (!isResent || isSameMessage(one)) ? attemptOf(one) : nullptr;
        if (attempt && attempt != own)
            (attempt->rid == own->rid ? withSameId : withOtherId).append({&one, attempt});
    }
    const bool followsEarlierRun = !isResent && history.hasEarlierEffects && own->rid != history.rid;
    if (withSameId.isEmpty() && (!withOtherId.isEmpty() || followsEarlierRun))
        return causesWithNewId(history, withOtherId, *own, effect);
    return eachSufficient(whyCheckMissed(history, withSameId, check, own->worker, cause));
}

QList<Cause> duplicateCauses(const RequestHistory &history, const Evidence &evidence)
{
    QList<Cause> causes;
    for (const Count &count : repeatedEffects(evidence))
        causes += causesOfRepetitions(history, count, evidence);
    return causes;
}

QList<Cause> diagnoseReuse(const RequestHistory &history, const RequestHistory &first, const QString &rid)
{
    const auto isUnderKey = [&rid](const RequestHistory &of, const PastEffect &one) {
        return one.what == Counted::Jobs && one.attempt >= 0 && of.attempts[one.attempt].rid == rid;
    };
    const auto job = std::ranges::find_if(history.effects, [&](const PastEffect &one) { return isUnderKey(history, one); });
    const auto value = std::ranges::find_if(history.attempts, [&rid](const PastAttempt &one) {
        return one.rid == rid && one.steps.contains(Step::SetValue) && !one.writes.isEmpty();
    });
    const Step guard = value == history.attempts.end() ? Step::Reply : value->writes.constFirst().check.step;
    QList<Cause> causes{ofUnattributedEffect(history, {})};
    if (guard == Step::SetValue || guard == Step::CheckVersion) { // One checks nothing, and the other knows only the latest key.
        causes = {value->blame(Counted::Jobs)
                      .withFault(guard == Step::SetValue ? CauseKind::NoDeduplication : CauseKind::NoRecordStored)};
        causes.first().step = value->writes.constFirst().at;
    } else if (job != history.effects.end()) {
        const PastAttempt &own = history.attempts[job->attempt];
        const RequestHistory::Write write = writeOf(history, own, *job);
        QList<Predecessor> earlier;
        for (const PastEffect &one : first.effects) {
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
