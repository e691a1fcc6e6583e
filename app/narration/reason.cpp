#include "narration/reason.h"

#include "model/history/runfacts.h"
#include "model/history/safety.h"
#include "model/history/testedcauses.h"
#include "model/history/trafficscore.h"
#include "narration/powercuttext.h"

#include <algorithm>

namespace retrylab {

namespace {

using ReasonKind = RunReason::Kind;

/// Of several, the sentence names the first.
constexpr std::array kSafeguardsByWeight{
    Safeguard::Kind::Deduplicated, Safeguard::Kind::KeyTaken,        Safeguard::Kind::TookOver,
    Safeguard::Kind::FoundRecord,  Safeguard::Kind::FoundInProgress, Safeguard::Kind::SameValue,
    Safeguard::Kind::RolledBack,   Safeguard::Kind::StayedInOutbox,  Safeguard::Kind::NothingStored};

void addDistinctCauses(QList<Cause> &distinct, const QList<Cause> &causes)
{
    const auto key = [](const Cause &one) { return std::tuple(one.kind, one.byRelay, one.harm, one.effect); };
    for (const Cause &cause : causes) {
        if (std::ranges::find(distinct, key(cause), key) == distinct.end())
            distinct << cause;
    }
}

RunReason reasonOfCauses(const Moment &now, int request)
{
    RunReason reason{ReasonKind::Causes, request};
    addDistinctCauses(reason.causes, testedCauses(now, request));
    return reason.causes.isEmpty() ? RunReason() : reason;
}

/// While traffic runs, only its worst harm counts, because an unfinished request can look half done.
RunReason reasonOfTrafficHarm(const Moment &now, std::optional<Verdict> harm)
{
    if (testedCauseCounts(now, harm).isEmpty())
        return {};
    RunReason reason{ReasonKind::Causes};
    for (const RequestAssessment &request : now.assessment().requests())
        addDistinctCauses(reason.causes, harm ? request.causesOf(*harm) : request.causes);
    return reason;
}

RunReason reasonOfCorruption(const Moment &end)
{
    if (!end.cut() || end.cut()->effect() != CutEffect::Corrupt)
        return {};
    const auto writesDatabase = [](const QList<FileOp> &ops) { return std::ranges::any_of(ops, writesPages); };
    const bool isBetweenSteps = end.kill() && end.kill()->op < 0;
    return {isBetweenSteps && std::ranges::none_of(end.stepOps(), writesDatabase) ? ReasonKind::TornJournal
                                                                                  : ReasonKind::TornWrites};
}

RunReason reasonOfSafeguards(const Moment &end, const QList<int> &requests)
{
    QMap<Safeguard::Kind, int> firstRequests;
    for (const int request : requests) {
        for (const Safeguard &safeguard : safeguardsOf(end.assessment(), request))
            firstRequests.insert(safeguard.kind, firstRequests.value(safeguard.kind, request));
    }
    for (const Safeguard::Kind kind : kSafeguardsByWeight) {
        if (firstRequests.contains(kind))
            return {.kind = ReasonKind::Prevented, .request = firstRequests[kind], .safeguard = kind};
    }
    return {};
}

/// What a client was last told, if it was a final rejection.
ReasonKind rejectionIn(const Moment &end)
{
    for (const Moment::Client &client : end.clients()) {
        if (client.reply && client.reply->kind == ReplyKind::Expired)
            return ReasonKind::Expired;
        if (client.reply && client.reply->kind == ReplyKind::PayloadConflict)
            return end.assessment().of(client.by.request).isRetryRefused() ? ReasonKind::RetryRejected
                                                                           : ReasonKind::PayloadConflict;
    }
    return ReasonKind::None;
}

bool hasGivenUp(const Moment &end)
{
    const auto isUnanswered = [](const Moment::Client &client) {
        return client.state == Moment::Client::State::GaveUp && !client.hasResult;
    };
    return std::ranges::any_of(end.clients(), isUnanswered) ||
           std::ranges::any_of(end.assessment().requests(), &RequestAssessment::hasGivenUp);
}

bool wasAlreadyDone(const Moment &end, int request)
{
    const RequestHistory &history = end.assessment().history(request);
    return history.hasEarlierEffects && history.effects.isEmpty() &&
           std::ranges::any_of(history.attempts, [](const RequestHistory::Attempt &one) { return one.check.foundResult; });
}

bool hasMissedCrash(const Moment &end)
{
    return end.experiment().fault.place && !end.kill();
}

/// What keeps a harmless run from showing anything.
ReasonKind obstacleIn(const Moment &end, int request)
{
    const Assessment &run = end.assessment();
    const Qualifier qualifier = judgementOf(end).qualifier;
    if (hasDelayedMessage(end))
        return ReasonKind::MessageDelayed;
    if (run.refunds() + run.addedCharges() > 0 && (qualifier == Qualifier::Repaired || run.verdict() == Verdict::Nothing))
        return ReasonKind::Reconciled;
    switch (qualifier) {
    case Qualifier::Repaired: return ReasonKind::Restored;
    case Qualifier::Pending: return ReasonKind::OutboxNotEmpty;
    case Qualifier::PartlyTested: return ReasonKind::PartlyTested;
    case Qualifier::FaultMissed: return wasAlreadyDone(end, request) ? ReasonKind::AlreadyDone : ReasonKind::FaultMissed;
    case Qualifier::NoFault: return wasAlreadyDone(end, request) ? ReasonKind::AlreadyDone : ReasonKind::NoFault;
    default: return hasMissedCrash(end) ? ReasonKind::FaultMissed : ReasonKind::None;
    }
}

ReasonKind effectOfHarmlessCut(const Moment &end)
{
    if (!end.cut() || !tookEffectOnce(end.verdict()))
        return ReasonKind::None;
    if (hadCommittedNothingAtCut(end))
        return ReasonKind::NothingAtStake;
    if (end.cutResults().isRunExtended()) // The cut alone no longer explains the result.
        return ReasonKind::None;
    if (end.cut()->effect() == CutEffect::WrittenBack)
        return ReasonKind::WrittenBack;
    if (losesRows(end.cut()->effect()))
        return end.retriedAfterKill() ? ReasonKind::CommitRepeated : ReasonKind::None;
    return end.cut()->effect() == CutEffect::Durable && end.experiment().file.isDurable() ? ReasonKind::Durable
                                                                                          : ReasonKind::None;
}

/// Whether the effect was repeated harmlessly, which no synchronous level can take credit for.
bool worksWithoutDurability(const RunReason &reason)
{
    return reason.kind == ReasonKind::Prevented &&
           (reason.safeguard == Safeguard::Kind::Deduplicated || reason.safeguard == Safeguard::Kind::SameValue);
}

bool hasRetriedInOtherScope(const Moment &end)
{
    return !end.experiment().sendsOrders() && end.assessment().judgedCount() > 1 &&
           end.clients().value(0).request.scope != end.experiment().request.scope;
}

RunReason reasonOfHarmlessRun(const Moment &end, int request)
{
    for (const ReasonKind kind : {obstacleIn(end, request), rejectionIn(end)}) {
        if (kind != ReasonKind::None)
            return {kind};
    }
    if (hasGivenUp(end))
        return {ReasonKind::GaveUp};
    if (hasRetriedInOtherScope(end))
        return {ReasonKind::OtherScope};
    QList<int> requests{request};
    for (int other = 0; end.experiment().isTraffic() && other < end.assessment().requestCount(); ++other)
        requests << other;
    RunReason prevention = reasonOfSafeguards(end, requests);
    const ReasonKind effectOfCut = effectOfHarmlessCut(end);
    if (effectOfCut == ReasonKind::Durable && worksWithoutDurability(prevention))
        return prevention;
    if (effectOfCut != ReasonKind::None)
        return {effectOfCut};
    const bool wasHit = end.totals().kills + end.totals().lostReplies > 0 || end.hasLostPower();
    if (end.experiment().isTraffic() && end.totals().retries > 0 && !wasHit)
        return {ReasonKind::RetriesWithoutCrash};
    return prevention;
}

/// The request of the last crash, or else of the first lost reply. -1 if there is none.
int requestHitByFault(const Moment &now)
{
    if (const auto &kill = now.kill())
        return now.assessment().indexOfWorker(kill->worker);
    const auto &lost = now.firstLostReply();
    return lost ? now.assessment().indexOf(lost->request) : -1;
}

RunReason reasonOfRunningTraffic(const Moment &now)
{
    const TrafficScore score = scoreOf(now);
    if (const auto harm = score.harm())
        return reasonOfTrafficHarm(now, *harm);
    if (score.count(RequestState::AtRisk) > 0)
        return {ReasonKind::AtRisk};
    if (hasGivenUp(now))
        return {ReasonKind::GaveUp};
    return {};
}

} // namespace

int keyRequest(const Moment &moment)
{
    const QList<RequestCell> cells = requestCells(moment);
    if (cells.isEmpty())
        return -1;
    const auto notable = std::ranges::max_element(cells, {}, &RequestCell::state);
    for (int index = 0; index < cells.size(); ++index) { // As defaultRequest() while the run is under way.
        if (cells[index].state == notable->state && moment.assessment().requests()[index].wasKilled)
            return index;
    }
    const int hit = requestHitByFault(moment);
    return hit >= 0 && cells[hit].state == notable->state ? hit : int(notable - cells.begin());
}

RunReason reasonOf(const Moment &now, int request)
{
    const Assessment &run = now.assessment();
    if (run.requestCount() == 0)
        return {};
    if (now.verdict() == Verdict::Corrupt)
        return reasonOfCorruption(now);
    if (!now.hasEnded())
        return now.experiment().isTraffic() ? reasonOfRunningTraffic(now) : RunReason();
    if (judgementOf(now).qualifier == Qualifier::Uncertain)
        return {ReasonKind::EarlierRows};
    const int chosen = request >= 0 && request < run.requestCount() ? request : keyRequest(now);
    if (!isBad(now.verdict()))
        return reasonOfHarmlessRun(now, chosen);
    if (now.experiment().isTraffic())
        return reasonOfTrafficHarm(now, {});
    const RunReason reason = reasonOfCauses(now, isBad(run.at(chosen).verdict()) ? chosen : keyRequest(now));
    return reason.kind == ReasonKind::None && hasMissedCrash(now) ? RunReason{ReasonKind::FaultMissed} : reason;
}

} // namespace retrylab
