#include "model/history/designrisks.h"

#include "model/history/lossdiagnosis.h"

namespace retrylab {

namespace {

bool isRepeatableEffect(Step step)
{
    return step == Step::InsertJob || step == Step::InsertOutbox || step == Step::SendMail || step == Step::Charge;
}

/// It makes a later attempt skip the work, if the design looks for it.
bool stopsRetries(const Design &design, Step step)
{
    if (step == Step::ReserveRecord)
        return design.leaseSeconds == 0 && !design.goesOnFromRecord();
    if (step == Step::InsertKeyedJob)
        return !design.goesOnFromRecord();
    if (step == Step::SetValue)
        return design.steps.contains(Step::CheckVersion);
    return step == Step::InsertRecord || step == Step::FinishRecord || step == Step::KeepInCache || step == Step::Remember;
}

/// The index of the step that makes a write permanent: the COMMIT of its transaction, or the write itself.
int committingStep(const Design &design, int write)
{
    for (const CommitGroup &group : writesFile(design.steps[write]) ? design.commitGroups() : QList<CommitGroup>()) {
        if (group.first <= write && write <= group.last)
            return group.last;
    }
    return write;
}

/// Only one attempt can get past it.
bool isExclusiveClaim(const Design &design, Step step, bool leaseMayExpire)
{
    if (step == Step::ReserveRecord && design.leaseSeconds > 0)
        return !leaseMayExpire;
    return stopsRetries(design, step) &&
           (step == Step::ReserveRecord || step == Step::InsertKeyedJob || (step == Step::InsertRecord && design.recordKey));
}

/// Whether a claim of the key precedes the effect, or rolls it back if it fails.
bool isClaimed(const Design &design, int effect, bool leaseMayExpire)
{
    for (int at = 0; at < design.steps.size(); ++at) {
        const Step step = design.steps[at];
        const bool rollsBack = (step == Step::InsertRecord && design.recordKey) ||
                               (step == Step::FinishRecord && !design.goesOnFromRecord());
        if (at < effect ? isExclusiveClaim(design, step, leaseMayExpire)
                        : rollsBack && committingStep(design, at) == committingStep(design, effect))
            return true;
    }
    return false;
}

/// Whether the lookup precedes the effect, and holds the write lock until the record is committed.
bool isLookedUpUnderLock(const Design &design, int effect)
{
    return std::ranges::any_of(design.commitGroups(), [&](const CommitGroup &group) {
        const QList<Step> steps = design.steps.mid(group.first, group.last + 1 - group.first);
        const qsizetype lookup = steps.indexOf(Step::LookUp);
        return steps.constFirst() == Step::BeginImmediate && lookup >= 0 && group.first + lookup < effect &&
               steps.contains(Step::InsertRecord);
    });
}

bool holdsForEachEffect(const Design &design, const auto &isProtected)
{
    for (int at = 0; at < design.steps.size(); ++at) {
        if (isRepeatableEffect(design.steps[at]) && !isProtected(at))
            return false;
    }
    return true;
}

} // namespace

InterruptionRisk riskOfEndingAt(const Design &design, int position, bool repliesLast)
{
    bool hasWritten = false, hasEffect = false, hasRecord = false, hasPromised = false, hasWorkLeft = false;
    bool hasEffectLeft = false;
    for (int at = 0; at < design.steps.size(); ++at) {
        const Step step = design.steps[at];
        if (step == Step::Reply) {
            hasPromised |= at < position && !repliesLast;
        } else if (isWrite(step) && committingStep(design, at) < position) {
            hasWritten = true;
            hasEffect |= isRepeatableEffect(step);
            hasPromised |= stopsRetries(design, step);
            hasRecord |= isExclusiveClaim(design, step, true);
        } else if (isWrite(step)) {
            hasWorkLeft |= step != Step::Remember;
            hasEffectLeft |= storesJob(step) || isRepeatableEffect(step) || step == Step::ChargeWithKey;
        }
    }
    return {hasEffect && hasWorkLeft && !hasRecord, hasPromised && hasEffectLeft, (hasWritten || hasPromised) && hasWorkLeft};
}

InterruptionRisk riskOfRelayEndingAt(const Design &design, int position)
{
    const QList<Step> done = design.relay.mid(0, position);
    const bool isSent = done.contains(Step::SendMessage), isMarked = done.contains(Step::MarkSent);
    return {isSent && !isMarked, isMarked && !isSent, isMarked && !isSent};
}

bool deduplicates(const Design &design)
{
    const QList<Step> &steps = design.steps;
    const bool completesRecord = steps.contains(Step::InsertRecord) || steps.contains(Step::FinishRecord);
    return holdsForEachEffect(design, [&](int effect) {
        const QList<Step> before = steps.first(effect);
        return isClaimed(design, effect, true) || (before.contains(Step::LookUp) && completesRecord) ||
               (before.contains(Step::LookUpCache) && steps.contains(Step::KeepInCache));
    });
}

bool survivesRace(const Design &design, bool leaseMayExpire)
{
    return holdsForEachEffect(
        design, [&](int effect) { return isClaimed(design, effect, leaseMayExpire) || isLookedUpUnderLock(design, effect); });
}

bool isAlwaysIncomplete(const Design &design)
{
    const QList<Step> &steps = design.steps;
    const auto findsOwn = [&steps](Step write, Step lookup) { // The lookup then skips whatever follows it.
        const qsizetype found = steps.contains(write) ? steps.indexOf(lookup, steps.indexOf(write)) : -1;
        return found >= 0 && std::ranges::any_of(steps.mid(found), isWrite);
    };
    return alwaysSkips(steps, Counted::Jobs) || findsOwn(Step::InsertRecord, Step::LookUp) ||
           findsOwn(Step::FinishRecord, Step::LookUp) || findsOwn(Step::KeepInCache, Step::LookUpCache) ||
           findsOwn(Step::Remember, Step::LookUpMemory) || findsOwn(Step::SetValue, Step::CheckVersion) ||
           findsOwn(Step::InsertKeyedJob, Step::CheckVersion) ||
           (steps.contains(Step::ReserveRecord) && !steps.contains(Step::FinishRecord));
}

} // namespace retrylab
