#include "handlers/assignments/assignments.h"
#include "handlers/assignments/effectrules.h"
#include "handlers/assignments/faultplacement.h"

#include <QCoreApplication>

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

QList<PlannedHistory> paymentHistories(HistoryPlanner &planner, ProgramCheck check)
{
    using enum ProgramCheck;
    const auto submit = [&planner](int scope, int rid, int payload) {
        return ProgramStep{.request = planner.request(scope, rid, payload)};
    };
    const ProgramStep a = submit(0, 0, 0), conflicting = submit(0, 0, 1), samePayload = submit(0, 1, 0), b = submit(0, 1, 1);
    const ProgramStep nextDay{ProgramStep::Kind::Wait, {}, 23};
    const QList<ProgramStep> crashes = crashesOf(planner, {}, a), timeouts = timeoutsOf(planner, {}, a);
    switch (check) {
    case ChargeFirst: return {{{a}}};
    case ChargeCrash: return historiesAround({}, crashes, {a, a}) + historiesAround({}, crashes, {nextDay, a});
    case ChargeReplies: return {{{a, a, conflicting, a}}};
    case ChargePerRequest: return {{{a, samePayload, submit(1, 0, 0), {.request = unusualRequest(a.request.rid)}, a}}};
    case ChargeTimeout:
        return historiesAround({}, timeouts + QList{withServiceFault(a, {.downSeconds = ServiceFault::forever})}, {a, a});
    case ChargeSequences: return historiesAround({}, crashes + timeouts, {b, a}) + historiesAround({}, crashes, {samePayload, a});
    case ChargeConflict: return historiesAround({}, crashes + timeouts, {conflicting, a, conflicting});
    default:
        return historiesAround({}, racesOf(planner, {}, a, a), {a}) + historiesAround({}, racesOf(planner, {}, a, b), {a, b}) +
               historiesAround({}, racesOf(planner, {}, a, conflicting), {a, conflicting});
    }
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
                                       QStringLiteral("13-mail-and-payment"),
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
