#include "model/history/testedcauses.h"

#include "model/history/designrisks.h"
#include "model/history/moment.h"
#include "model/state/requestledger.h"

#include <numeric>

namespace retrylab {

namespace {

/// The faults that have acted in a run.
struct Hazards
{
    bool killsWorker = false, killsRelay = false; ///< At their kill points.
    bool killsAnywhere = false;
    bool cutsPower = false;
    bool losesCommits = false;
    bool failsCalls = false;
    bool failsLocks = false;
    bool overlaps = false; ///< Two attempts of a request can run at the same time.
    bool racesRelays = false;
    bool expiresLeases = true;
    bool resends = false; ///< A request can arrive again without a crash or an error.
    bool resendsByHand = false;
    bool changesIds = false;
    bool deletesRecords = false;
    bool reusesIds = false;
    bool reconciles = false;
    bool sharesScopes = false; ///< Several requests have the same scope, and so the same value.
    /// The attempts that the power cut ended, if it would find them at the same steps without the causes.
    std::optional<QList<RequestHistory::Attempt>> attemptsAtCut;

    // Changes to the design.
    bool isRebuilt = false; ///< One transaction holds the lookup, every effect and the record.
    bool repliesLast = false;
    bool checksVersion = false;
    bool comparesPayloads = false;
};

bool defersLock(const Experiment &experiment)
{
    return experiment.design.steps.contains(Step::BeginDeferred) || experiment.designOfTry(2).steps.contains(Step::BeginDeferred);
}

/// Whether a request arrived more often than its crashes and errors explain.
bool wasResent(const RequestHistory &history)
{
    const auto ranToItsEnd = [](const RequestHistory::Attempt &one) {
        return !one.message && (one.interruptedAt < 0 || one.isFinished);
    };
    return std::ranges::count_if(history.attempts, ranToItsEnd) > 1;
}

/// `requests` are those whose harm is in question.
Hazards hazardsOfRun(const Moment &moment, const QList<int> &requests)
{
    const Experiment &experiment = moment.experiment();
    const Assessment &run = moment.assessment();
    const Moment::Totals &totals = moment.totals();
    const bool kills = !experiment.fault.cutsPower();
    const int workerKills = kills ? totals.killsAtKillPoint + totals.killsAfterSkipping : 0;
    const int relayKills = kills ? totals.killsAtRelayKillPoint : 0;

    Hazards hazards;
    hazards.killsWorker = workerKills > 0;
    hazards.killsRelay = relayKills > 0;
    hazards.killsAnywhere = totals.kills > workerKills + relayKills;
    hazards.cutsPower = moment.hasLostPower();
    hazards.losesCommits = moment.cut() && losesRows(moment.cut()->effect());
    hazards.failsCalls = totals.failedCalls + totals.serviceCrashes > 0;
    hazards.failsLocks = totals.lockTimeouts > 0;
    hazards.resendsByHand = totals.resends > 0;
    hazards.resends = hazards.resendsByHand || totals.messageFaults + totals.delays > 0 ||
                      (experiment.sharedRequest && experiment.clients > 1);
    hazards.deletesRecords = totals.deletions + totals.expiries + moment.deletedRecords() > 0;
    hazards.reconciles = run.refunds() + run.addedCharges() > 0;
    hazards.sharesScopes = run.requestCount() > (experiment.sharedRequest ? 1 : experiment.clients);
    for (const int request : requests) {
        const RequestHistory &history = run.history(request);
        hazards.overlaps |= history.hasOverlap;
        hazards.racesRelays |= history.hasRelayOverlap;
        hazards.resends |= history.hasOverlap || wasResent(history);
        hazards.reusesIds |= run.requests()[request].evidence.sharesKey;
        hazards.changesIds |= std::ranges::any_of(
            history.attempts, [&history](const RequestHistory::Attempt &one) { return !one.message && one.rid != history.rid; });
    }
    return hazards;
}

void removeErrors(Hazards &hazards, const Moment &moment)
{
    hazards.failsCalls = false;
    if (moment.totals().failedCalls == 0)
        hazards.failsLocks = hazards.overlaps = hazards.racesRelays = false;
}

void removeCrashes(Hazards &hazards, bool ofRelay)
{
    (ofRelay ? hazards.killsRelay : hazards.killsWorker) = false;
    hazards.killsAnywhere = hazards.cutsPower = hazards.losesCommits = false;
}

/// tests/support/harm/causerepairs.cpp makes the same change to a real run.
void removeCauseFrom(Hazards &hazards, const CauseCount &cause, const Moment &moment)
{
    switch (cause.kind) {
    case CauseKind::PayloadNotCompared: hazards.comparesPayloads = hazards.isRebuilt = true; break;
    case CauseKind::Overwritten: hazards.checksVersion = hazards.isRebuilt = true; break;
    case CauseKind::NoDeduplication:
    case CauseKind::NoRecordStored:
    case CauseKind::RecordElsewhere:
    case CauseKind::RecordInMemory:
    case CauseKind::SkippedByDesign: hazards.isRebuilt = true; break;
    case CauseKind::NewRequestId: hazards.changesIds = false; break;
    case CauseKind::RecordDeleted: hazards.deletesRecords = false; break;
    case CauseKind::RecordLostInPowerCut:
    case CauseKind::CommitLost:
    case CauseKind::MessageIdReused: hazards.losesCommits = false; break;
    case CauseKind::RecordLostInCache: hazards.failsCalls = false; break;
    case CauseKind::Race: hazards.overlaps = hazards.racesRelays = false; break;
    case CauseKind::LeaseExpired: hazards.expiresLeases = false; break;
    case CauseKind::CrashBeforeRecord:
    case CauseKind::CrashAfterRecord: removeCrashes(hazards, cause.byRelay); break;
    case CauseKind::FailureBeforeRecord:
    case CauseKind::FailureAfterRecord: removeErrors(hazards, moment); break;
    case CauseKind::ServiceDown:
        hazards.failsCalls = hazards.killsRelay = false;
        removeCrashes(hazards, false);
        break;
    case CauseKind::KeyStuck: // Whichever ended the attempt. If both can have, either may remain.
        if (moment.totals().kills == 0 && !moment.hasLostPower())
            removeErrors(hazards, moment);
        else if (moment.totals().failedCalls == 0 && !hazards.failsLocks)
            removeCrashes(hazards, false);
        break;
    case CauseKind::RepliedEarly: hazards.repliesLast = true; break;
    case CauseKind::Refunded: hazards.reconciles = false; break;
    case CauseKind::EarlierRun:
    case CauseKind::OtherProgram:
    case CauseKind::Unknown: break;
    }
}

/// Whether a fault can end an attempt or a pass of the relay before the step at `position`.
bool mayEndAt(const Experiment &experiment, const Hazards &hazards, const QList<Step> &steps, int position, bool isRelay)
{
    const FaultPlace &place = experiment.fault.place;
    const auto point = experiment.fault.stepFor(isRelay);
    const bool isKillPoint = point == position || (!isRelay && place.fileOp() && point == position - 1);
    const Step next = steps.value(position, Step::Reply), previous = steps.value(position - 1, Step::Reply);
    if (hazards.killsAnywhere || (isKillPoint && (isRelay ? hazards.killsRelay : hazards.killsWorker)))
        return true;
    if (hazards.cutsPower && !hazards.attemptsAtCut)
        return true;
    if (hazards.cutsPower && std::ranges::any_of(*hazards.attemptsAtCut, [&](const RequestHistory::Attempt &one) {
            return one.steps == steps && (one.nextStep == position || (place.fileOp() && one.nextStep == position - 1));
        }))
        return true;
    if (hazards.failsCalls &&
        (callsService(next) || (experiment.service == ServiceFate::DiesBeforeAnswering && hasExternalEffect(previous))))
        return true;
    const QList<Step> done = steps.mid(0, position);
    const bool holdsWriteLock = done.lastIndexOf(Step::BeginImmediate) > done.lastIndexOf(Step::Commit);
    return hazards.failsLocks && usesFile(next) && (!holdsWriteLock || defersLock(experiment));
}

/// What can follow from the attempts that may end early, and whether there are any.
std::pair<InterruptionRisk, bool> riskOfInterruptions(const Experiment &experiment, const Hazards &hazards, const Design &design)
{
    InterruptionRisk risk;
    bool isInterrupted = false;
    for (int position = 0; position < design.killPointCount(); ++position) {
        const Step next = design.steps.value(position, Step::Reply);
        const bool mayBeRefused = next == Step::CheckAge || next == Step::CheckVersion ||
                                  (next == Step::ChargeWithKey && hazards.reusesIds);
        const bool mayEnd = mayEndAt(experiment, hazards, design.steps, position, false);
        isInterrupted |= mayEnd;
        if ((mayEnd || mayBeRefused) && !hazards.isRebuilt)
            risk |= riskOfEndingAt(design, position, hazards.repliesLast);
    }
    if (hazards.isRebuilt && isInterrupted) { // Only what is outside the database cannot be rolled back.
        const bool isRepeatable = design.steps.contains(Step::SendMail) || design.steps.contains(Step::Charge);
        risk |= {isRepeatable, false, isRepeatable || design.charges()};
    }
    for (int position = 0; position < design.relayKillPointCount(); ++position) {
        if (!mayEndAt(experiment, hazards, design.relay, position, true))
            continue;
        InterruptionRisk ofRelay = riskOfRelayEndingAt(design, position);
        ofRelay.mayRepeat &= !experiment.receiverRecognises;
        risk |= ofRelay;
    }
    return {risk, isInterrupted};
}

bool mayRemainIn(const Design &design, const Experiment &experiment, const Hazards &hazards, Verdict harm)
{
    const Design &first = experiment.design, &retry = experiment.designOfTry(2);
    const auto [risk, isInterrupted] = riskOfInterruptions(experiment, hazards, design);
    const bool repeats = hazards.resends || isInterrupted || harm == Verdict::ReusedId ||
                         riskOfInterruptions(experiment, hazards, first).second;
    const bool isMixed = first.steps != retry.steps && !hazards.isRebuilt;
    const bool hasOtherEffects = first.sendsMail() != retry.sendsMail() || first.charges() != retry.charges() ||
                                 first.itemCount() != retry.itemCount();
    const bool usesCache = design.usesCache() && !hazards.isRebuilt;
    const bool setsValue = design.steps.contains(Step::SetValue);

    const bool isAtomic = !design.goesOutside() && (hazards.isRebuilt || design.commitGroups().size() < 2);
    const bool forgets = hazards.deletesRecords || (hazards.losesCommits && !isAtomic) || (usesCache && hazards.failsCalls);
    const bool missesRetry = forgets || hazards.changesIds || isMixed || (!hazards.isRebuilt && !deduplicates(design));
    const bool races = hazards.overlaps && experiment.workers > 1 && !hazards.isRebuilt &&
                       !survivesRace(design, hazards.expiresLeases);
    const bool relayRepeats = design.hasOutbox() && !experiment.receiverRecognises &&
                              (hazards.racesRelays || hazards.losesCommits);
    const bool mayDuplicate = risk.mayRepeat || races || relayRepeats || (repeats && missesRetry);

    const bool checksVersion = hazards.checksVersion ||
                               (design.steps.contains(Step::CheckVersion) && !hazards.changesIds && !hazards.resendsByHand);
    const bool replaysOtherResult = hazards.reusesIds &&
                                    (usesCache || (design.anyPayload && !hazards.comparesPayloads) ||
                                     (design.worksAfterReply() && !hazards.repliesLast && !hazards.isRebuilt));
    const bool mayLose = risk.mayLose || hazards.losesCommits || hazards.reconciles || replaysOtherResult ||
                         (!hazards.isRebuilt && isAlwaysIncomplete(design)) || (repeats && (isMixed || hasOtherEffects)) ||
                         (setsValue && hazards.sharesScopes && (repeats || experiment.firstTryDelayMs > 0) && !checksVersion);

    switch (harm) {
    case Verdict::Duplicate: return mayDuplicate;
    case Verdict::ReusedId: return mayDuplicate || (setsValue && !hazards.isRebuilt);
    case Verdict::Lost: return mayLose;
    default: return risk.isPartial || mayDuplicate || mayLose || (usesCache && hazards.failsCalls);
    }
}

/// Errs on the side of true.
bool mayRemain(const Experiment &experiment, const Hazards &hazards, Verdict harm)
{
    return mayRemainIn(experiment.design, experiment, hazards, harm) ||
           (experiment.retryDesign && mayRemainIn(*experiment.retryDesign, experiment, hazards, harm));
}

/// Whether the run would be the same up to its power cut if this cause were removed.
bool actsAfterCut(const Cause &cause, const RequestHistory &history)
{
    const bool isDurability = cause.kind == CauseKind::CommitLost || cause.kind == CauseKind::RecordLostInPowerCut ||
                              cause.kind == CauseKind::MessageIdReused;
    const bool isLaterFault = cause.kind == CauseKind::FailureBeforeRecord || cause.kind == CauseKind::FailureAfterRecord ||
                              cause.kind == CauseKind::RecordDeleted || cause.kind == CauseKind::Refunded;
    return isDurability || cause.kind == CauseKind::NewRequestId || (isLaterFault && cause.fault > history.powerCutAt);
}

std::optional<QList<RequestHistory::Attempt>> attemptsAtCut(const Moment &moment, const QList<int> &requests)
{
    if (!moment.cut())
        return std::nullopt;
    QList<RequestHistory::Attempt> attempts;
    for (const int request : requests) {
        const RequestHistory &history = moment.assessment().history(request);
        const QList<Cause> &causes = moment.assessment().requests()[request].causes;
        if (!std::ranges::all_of(causes, [&history](const Cause &one) { return actsAfterCut(one, history); }))
            return std::nullopt;
        for (const RequestHistory::Attempt &attempt : history.attempts) {
            if (attempt.crashed && attempt.interruptedAt < history.powerCutAt && !attempt.check.foundResult)
                attempts << attempt;
        }
    }
    return attempts;
}

/// Such a cause would speak of a record that the design never writes.
bool namesAbsentRecord(const CauseCount &cause, const Experiment &experiment)
{
    const auto storesKey = [](const Design &design) {
        return storesRecord(design) || design.hasKeyedJobs() || design.steps.contains(Step::Remember);
    };
    const bool precedesRecord = cause.kind == CauseKind::CrashBeforeRecord || cause.kind == CauseKind::FailureBeforeRecord;
    return precedesRecord && !cause.byRelay && !storesKey(experiment.design) && !storesKey(experiment.designOfTry(2));
}

/// Whether the requests would have none of the harms without all of the causes.
bool removesHarms(const Moment &moment, const QList<int> &requests, const QList<CauseCount> &causes, const QList<Verdict> &harms,
                  std::optional<CutEffect> otherOutcome = {})
{
    const auto hasEarlierEffects = [&moment](int request) { return moment.assessment().history(request).hasEarlierEffects; };
    const bool isDeletion = causes.size() == 1 && causes.constFirst().kind == CauseKind::RecordDeleted; // Whoever made it.
    if (causes.isEmpty() || !std::ranges::all_of(causes, isTestable, &CauseCount::kind) || (moment.interfered() && !isDeletion) ||
        std::ranges::any_of(requests, hasEarlierEffects))
        return false;
    if (std::ranges::any_of(causes, [&moment](const CauseCount &one) { return namesAbsentRecord(one, moment.experiment()); }))
        return false;
    const auto isHalfDoneTwice = [&moment](int request) { // A race stored the second record, whatever else went wrong.
        const RequestAssessment own = moment.assessment().at(request);
        return own.harms().contains(Verdict::Half) && own.evidence.records > 1;
    };
    if (!moment.experiment().design.recordKey && std::ranges::any_of(requests, isHalfDoneTwice))
        return false;
    Hazards hazards = hazardsOfRun(moment, requests);
    hazards.attemptsAtCut = attemptsAtCut(moment, requests);
    if (otherOutcome)
        hazards.losesCommits = losesRows(*otherOutcome);
    for (const CauseCount &cause : causes)
        removeCauseFrom(hazards, cause, moment);
    return std::ranges::none_of(harms, [&](Verdict harm) { return mayRemain(moment.experiment(), hazards, harm); });
}

QList<int> allRequestsOf(const Moment &moment)
{
    QList<int> requests(moment.assessment().requestCount());
    std::iota(requests.begin(), requests.end(), 0);
    return requests;
}

} // namespace

bool isTestable(CauseKind kind)
{
    return kind != CauseKind::EarlierRun && kind != CauseKind::OtherProgram && kind != CauseKind::Unknown;
}

QList<Cause> testedCauses(const Moment &moment, int request)
{
    const RequestAssessment own = moment.assessment().at(request);
    const auto hasCause = [&own](Verdict harm) { return !own.causesOf(harm).isEmpty(); };
    const bool areTested = std::ranges::all_of(own.harms(), hasCause) &&
                           removesHarms(moment, {request}, countCauses(own.causes), own.harms());
    return areTested ? own.causes : QList<Cause>();
}

QList<CauseCount> testedCauseCounts(const Moment &moment, std::optional<Verdict> harm)
{
    const Assessment &run = moment.assessment();
    const QList<CauseCount> causes = run.causeCounts(harm);
    QList<Verdict> harms(kHarms.begin(), kHarms.end());
    harms.removeIf([&](Verdict one) { return one != harm.value_or(one) || run.harmCount(one) == 0; });
    const auto hasCause = [&run](Verdict one) { return !run.causeCounts(one).isEmpty(); };
    const bool areTested = !harms.isEmpty() && std::ranges::all_of(harms, hasCause) &&
                           removesHarms(moment, allRequestsOf(moment), causes, harms);
    return areTested ? causes : QList<CauseCount>();
}

bool areCausesTested(const Moment &end, const CutOutcome &outcome)
{
    return outcome.result.verdict &&
           removesHarms(end, allRequestsOf(end), outcome.causes,
                        QList{*outcome.result.verdict} + outcome.result.detail.otherHarms.values(), outcome.effect);
}

} // namespace retrylab
