#include "handlers/assignments/assignments.h"
#include "handlers/assignments/effectrules.h"
#include "handlers/assignments/faultplacement.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

using CallOutcome = ServiceCall::Outcome;

constexpr int kShortestPatienceSeconds = 120; // The task says about five minutes.

/// The order has created at most one job, with its own key, scope and payload.
std::optional<Violation> jobViolationOf(const Exchange &order, const QList<Effect> &jobs)
{
    QList<Effect> created;
    for (const ServiceCall &call : order.calls) {
        const Effect job = jobs.value(call.id - 1);
        if (call.outcome == CallOutcome::New)
            created << job;
        else if (call.id > 0 && created.isEmpty())
            return Violation::ofEffects(ProgramFault::SharedKey, {job});
        if (created.size() > 1)
            return Violation::ofEffects(ProgramFault::DuplicateEffect, created);
        if (call.outcome == CallOutcome::New && !job.belongsTo(order.request))
            return Violation::ofEffects(ProgramFault::WrongEffect, created);
    }
    return std::nullopt;
}

std::optional<Violation> resultViolationOf(const Exchange &order)
{
    constexpr qint64 kLongestDelayUs = 5'000'000; // The task says at once.
    const QList<ServiceCall> &calls = order.calls;
    const auto rejection = std::ranges::find_if(calls,
                                                [](const ServiceCall &one) { return one.reported(CallOutcome::Rejected); });
    const auto reply = std::ranges::find_if(calls, [](const ServiceCall &one) { return !one.hasTimedOut() && one.id > 0; });
    if (rejection != calls.end() && rejection + 1 != calls.end())
        return Violation::ofRun(ProgramFault::NeedlessCall, order);
    if (!order.returned)
        return order.isInterrupted ? std::nullopt : std::optional(Violation::ofRun(ProgramFault::NoReturn, order));
    if (calls.isEmpty())
        return Violation::ofMissingEffect(order.request);

    const bool isUnknown = reply == calls.end() && rejection == calls.end();
    const QString expected = isUnknown              ? QStringLiteral("UNKNOWN")
                             : reply == calls.end() ? QStringLiteral("FAILED")
                                                    : QString::number(reply->id);
    if (order.returned != expected)
        return Violation::ofRun(ProgramFault::WrongResult, order, expected);
    if (rejection != calls.end() && order.returnedUs - rejection->endUs > kLongestDelayUs)
        return Violation::ofRun(ProgramFault::LateResult, order);
    return std::nullopt;
}

std::optional<Violation> ordersAreSafe(const Specification &, const QList<Exchange> &orders,
                                       const requestfile::Contents &contents)
{
    for (const Exchange &order : orders) {
        if (auto violation = jobViolationOf(order, contents.effects))
            return violation;
        if (auto violation = resultViolationOf(order))
            return violation;
    }
    return std::nullopt;
}

std::optional<Violation> keepsRetrying(const Specification &, const QList<Exchange> &orders, const requestfile::Contents &)
{
    const Exchange &order = orders.constFirst();
    const bool isEarly = order.returnedUs - order.calls.value(0).startUs < kShortestPatienceSeconds * qint64(1'000'000);
    return order.returned == u"UNKNOWN" && isEarly ? std::optional(Violation::ofRun(ProgramFault::GaveUpEarly, order))
                                                   : std::nullopt;
}

/// The task asks for twice the first wait, and for a second. The slack leaves room for jitter.
std::optional<Violation> loadFalls(const Specification &, const QList<Exchange> &orders, const requestfile::Contents &)
{
    constexpr qint64 kShortestUs = 750'000;
    const Exchange &order = orders.constFirst();
    const QList<qint64> waits = order.waitsUs();
    const bool grows = !waits.isEmpty() && std::ranges::max(waits) >= std::max(waits.constFirst() * 3 / 2, kShortestUs);
    return grows && order.callsInBusiestLaterMinute() <= kMaxCallsPerMinute
               ? std::nullopt
               : std::optional(Violation::ofRun(ProgramFault::NoBackoff, order));
}

/// For grading a client that gives up early. It waits too few times to tell growth from jitter.
std::optional<Violation> waitsVary(const Specification &, const QList<Exchange> &orders, const requestfile::Contents &)
{
    constexpr qint64 kResolutionUs = 1'000;
    const Exchange &order = orders.constFirst();
    const QList<qint64> waits = order.waitsUs();
    const bool varies = !waits.isEmpty() && std::ranges::max(waits) - std::ranges::min(waits) > kResolutionUs;
    return varies && order.callsInBusiestLaterMinute() <= kMaxCallsPerMinute
               ? std::nullopt
               : std::optional(Violation::ofRun(ProgramFault::NoBackoff, order));
}

QList<PlannedHistory> clientHistories(HistoryPlanner &planner, ProgramCheck check)
{
    using enum ProgramCheck;
    constexpr int kKeySeconds = 600;
    constexpr int kManyOrders = 2000; // With 100,000 possible keys, the probability that no two collide is e^-20.
    constexpr int kBackoffRuns = 8;   // In one run, jitter alone can make a wait longer than the first.
    const auto orderOf = [](const Request &request) { return clientAssignment().stepFor(request); };
    const ProgramStep order = orderOf(planner.request(0, 0, 0)), rejected = orderOf({kRejectedScope, {}, order.request.payload});
    const auto repeated = [&order](int times) {
        return ProgramStep{.request = order.request, .entry = order.entry, .repeats = times};
    };
    const auto patient = [&order](const ServiceFault &fault, int idleHours = 0) {
        ProgramStep step = withServiceFault(order, fault);
        step.rule = keepsRetrying;
        step.idleHours = idleHours;
        return step;
    };
    QList<ProgramStep> faults;
    switch (check) {
    case OrderFirst: return {{{order}}, {{orderOf(unusualRequest({}))}}};
    case OrderTimeout: faults = {patient({.lostReply = 0}), patient({.lostCall = 0})}; break;
    case OrderKeys: return {{{order, order}}, {{repeated(2)}}, {{repeated(kManyOrders)}}};
    case OrderRejection: return {{{rejected}}, {{withServiceFault(rejected, {.lostCall = 0})}}};
    case OrderOutage:
        faults = {patient({.downSeconds = kShortestPatienceSeconds}),
                  patient({.downSeconds = kShortestPatienceSeconds, .timeoutSeconds = 30}),
                  patient({.downSeconds = kShortestPatienceSeconds, .timeoutSeconds = 90}),
                  patient({.downSeconds = kShortestPatienceSeconds}, 5)};
        if (planner.canUse({OrderTimeout}))
            faults.insert(1, patient({.lostReply = 0, .downSeconds = 60}));
        break;
    case OrderDeadline:
        faults << withServiceFault(order, {.downSeconds = ServiceFault::forever, .timeoutSeconds = 90});
        faults.last().setsClockBack = faults.last().checksOnlyRule = true;
        if (planner.canUse({OrderTimeout})) // A key that changes after any number of timeouts creates a second job.
            faults << withServiceFault(order, {.downSeconds = kKeySeconds / 2, .losesOnlyReplies = true});
        for (const int timeout : {1, 30, 90, kKeySeconds + 60})
            faults << withServiceFault(order, {.lostReply = 0, .downSeconds = kKeySeconds, .timeoutSeconds = timeout});
        break;
    default:
        for (int payload = 0; payload < kBackoffRuns; ++payload) {
            faults << withServiceFault(orderOf(planner.request(0, 0, payload)), {.downSeconds = ServiceFault::forever});
            faults.last().rule = planner.canUse({OrderOutage}) ? loadFalls : waitsVary;
            faults.last().checksOnlyRule = !planner.canUse({OrderOutage, OrderDeadline});
        }
    }
    return historiesAround({}, faults, {});
}

} // namespace

const Assignment &clientAssignment()
{
    using enum ProgramCheck;
    static const Assignment assignment{
        .id = QStringLiteral("client"),
        .fileName = QStringLiteral("client.py"),
        .starter = QStringLiteral("client.py"),
        .entry = EntryPoint::Send,
        .service = Assignment::Service{QStringLiteral("post"), QT_TRANSLATE_NOOP("Program", "server"),
                                       QT_TRANSLATE_NOOP("Program", "job"), QStringLiteral("jobs"),
                                       QStringLiteral("01-first-request"),
                                       QT_TRANSLATE_NOOP("Program",
                                                         "The client is never killed in this test. To survive a crash, it "
                                                         "would have to store its key before the first attempt."),
                                       true},
        .stageList = {{ProgramStage::Client,
                       {OrderFirst, OrderTimeout, OrderKeys, OrderRejection, OrderOutage, OrderDeadline, OrderBackoff},
                       OrderOutage}},
        .rules = {{"key", QT_TRANSLATE_NOOP("Program", "Use one key for each order"), {OrderFirst, OrderTimeout, OrderKeys}},
                  {"rejection", QT_TRANSLATE_NOOP("Program", "Stop after a rejection"), {OrderRejection}, false},
                  {"deadline", QT_TRANSLATE_NOOP("Program", "Retry until a deadline"), {OrderOutage, OrderDeadline}},
                  {"backoff", QT_TRANSLATE_NOOP("Program", "Back off"), {OrderBackoff}}},
        .histories = clientHistories,
        .invariant = ordersAreSafe};
    return assignment;
}

} // namespace retrylab
