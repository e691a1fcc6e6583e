#include "handlers/assignments/assignments.h"
#include "handlers/assignments/effectrules.h"
#include "handlers/assignments/faultplacement.h"
#include "handlers/assignments/sharedkeys.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

std::optional<Violation> oneChargePerRequest(const Specification &requests, const QList<Exchange> &,
                                             const requestfile::Contents &contents)
{
    if (auto violation = atMostOneEffectPerKey(requests, contents.effects))
        return violation;
    const auto uncharged = requests.requestWithoutEffect(contents.effects);
    return uncharged ? std::optional(Violation::ofMissingEffect(*uncharged)) : std::nullopt;
}

/// For the checks that retry at once. They can still use timeouts if only a late retry failed the timeout check.
bool canReuseTimeouts(HistoryPlanner &planner, const ProgramStep &step)
{
    const auto survives = [&](const ProgramStep &timeout) { return planner.passes({timeout, step, step}); };
    return (readsClock(planner, {}, step) && std::ranges::all_of(timeoutsOf(planner, {}, step), survives)) ||
           planner.canUse({ProgramCheck::ChargeTimeout});
}

QList<PlannedHistory> paymentHistories(HistoryPlanner &planner, ProgramCheck check)
{
    using enum ProgramCheck;
    const auto submit = [&planner](int scope, int rid, int payload) {
        return ProgramStep{.request = planner.request(scope, rid, payload)};
    };
    const ProgramStep a = submit(0, 0, 0), conflicting = submit(0, 0, 1), samePayload = submit(0, 1, 0), b = submit(0, 1, 1);
    const ProgramStep nextDay{ProgramStep::Kind::Wait, {}, 23};
    const bool reusesFaults = check == ChargeSequences || check == ChargeConflict;
    const auto crashes = reusesFaults && !planner.canUse({ChargeCrash}) ? QList<ProgramStep>() : crashesOf(planner, {}, a);
    const auto timeouts = reusesFaults && !canReuseTimeouts(planner, a) ? QList<ProgramStep>() : timeoutsOf(planner, {}, a);
    switch (check) {
    case ChargeFirst: return {{{a}}};
    case ChargeCrash:
        return historiesAround({}, crashes, {a, a}) + historiesAround({}, crashes, {nextDay, a}) +
               repeatedCrashes(planner, {}, a, {a});
    case ChargeReplies: return {{{a, a, conflicting, a}}};
    case ChargePerRequest: {
        ProgramHistory similar;
        for (const Request &request : requestsWithSimilarKeys(a.request.payload))
            similar.append({.request = request});
        QList<PlannedHistory> all{{{a, samePayload, submit(1, 0, 0), {.request = unusualRequest(a.request.rid)}, a}}, {similar}};
        if (const ProgramHistory pair = requestsSharingKey(planner); !pair.isEmpty())
            all.append({pair});
        return all;
    }
    case ChargeTimeout: {
        const ProgramStep outage = withServiceFault(a, {.downSeconds = ServiceFault::forever});
        // A late retry can differ from an immediate one only if the program reads the clock.
        return historiesAround({}, timeouts + QList{outage}, {a, a}) +
               historiesAround({}, readsClock(planner, {}, a) ? timeouts : QList<ProgramStep>(), {nextDay, a}) +
               repeatedTimeouts(planner, {}, a, {a}, planner.canUse({ChargeCrash}));
    }
    case ChargeSequences: return historiesAround({}, crashes + timeouts, {b, a}) + historiesAround({}, crashes, {samePayload, a});
    case ChargeConflict: return historiesAround({}, crashes + timeouts, {conflicting, a, conflicting});
    default: break;
    }
    QList<PlannedHistory> races = historiesAround({}, racesOf(planner, {}, a, a), {a});
    if (planner.canUse({ChargePerRequest}))
        races += historiesAround({}, racesOf(planner, {}, a, b), {a, b});
    if (planner.canUse({ChargeReplies}))
        races += historiesAround({}, racesOf(planner, {}, a, conflicting), {a, conflicting});
    return races;
}

} // namespace

const Assignment &paymentAssignment()
{
    using enum ProgramCheck;
    static const Assignment assignment{
        .id = QStringLiteral("payment"),
        .fileName = QStringLiteral("payment.py"),
        .starter = QStringLiteral("payment.py"),
        .schema = handlerAssignment().schema,
        .service = Assignment::Service{QStringLiteral("charge"), QT_TRANSLATE_NOOP("Program", "payment service"),
                                       QT_TRANSLATE_NOOP("Program", "charge"), QStringLiteral("charges"),
                                       QStringLiteral("82-when-to-charge"),
                                       QT_TRANSLATE_NOOP("Program",
                                                         "A client that stops retrying can still leave charges and jobs "
                                                         "unmatched. Only reconciliation finds those.")},
        .stageList = {{ProgramStage::Payment,
                       {ChargeFirst, ChargeCrash, ChargeReplies, ChargePerRequest, ChargeTimeout, ChargeSequences, ChargeConflict,
                        ChargeRace},
                       ChargeCrash}},
        .rules = {{"crash", QT_TRANSLATE_NOOP("Program", "Survive a crash"), {ChargeFirst, ChargeCrash}},
                  {"timeout", QT_TRANSLATE_NOOP("Program", "Survive a timeout"), {ChargeTimeout}},
                  {"keys", QT_TRANSLATE_NOOP("Program", "Keep requests apart"), {ChargePerRequest, ChargeSequences}},
                  {"replies",
                   QT_TRANSLATE_NOOP("Program", "Replay retries and report conflicts"),
                   {ChargeReplies, ChargeConflict}},
                  {"race", QT_TRANSLATE_NOOP("Program", "Handle concurrent requests"), {ChargeRace}, false}},
        .histories = paymentHistories,
        .invariant = oneChargePerRequest};
    return assignment;
}

} // namespace retrylab
