#include "handlers/assignments/assignments.h"
#include "handlers/assignments/effectrules.h"
#include "handlers/assignments/faultplacement.h"
#include "handlers/assignments/sharedkeys.h"

#include <QCoreApplication>

#include <algorithm>

namespace retrylab {

namespace {

qsizetype emailsWithPayload(const requestfile::Contents &contents, const QString &payload)
{
    return std::ranges::count(contents.effects, payload, &Effect::payload);
}

std::optional<Violation> emailsHaveJobs(const Specification &requests, const QList<Exchange> &,
                                        const requestfile::Contents &contents)
{
    if (auto violation = atMostOneEffectPerKey(requests, contents.effects))
        return violation;
    for (auto email = contents.effects.crbegin(); email != contents.effects.crend(); ++email) {
        if (emailsWithPayload(contents, email->payload) > std::ranges::count(contents.jobs, email->payload))
            return Violation::ofEffects(ProgramFault::EffectWithoutJob, {*email});
    }
    return std::nullopt;
}

/// The last pass has returned without a call, and every job has its email, unless the service rejects it.
std::optional<Violation> relayIsFinished(const Specification &requests, const QList<Exchange> &exchanges,
                                         const requestfile::Contents &contents)
{
    const Exchange &pass = exchanges.constFirst();
    if (!pass.hasResult())
        return Violation::ofRun(ProgramFault::NoReturn, pass);
    for (const Request &request : requests.everSent()) {
        const auto rejected = std::ranges::count_if(requests.everSent(), [&request](const Request &one) {
            return one.scope == kRejectedScope && one.payload == request.payload;
        });
        if (emailsWithPayload(contents, request.payload) + rejected < std::ranges::count(contents.jobs, request.payload))
            return Violation::ofMissingEffect(requests.requestWithoutEffect(contents.effects).value_or(request));
    }
    return pass.calls.isEmpty() ? std::nullopt : std::optional(Violation::ofRun(ProgramFault::NeedlessCall, pass));
}

std::optional<Violation> submitReplies(const Specification &requests, const QList<Exchange> &exchanges,
                                       const requestfile::Contents &contents)
{
    const Exchange &only = exchanges.constFirst();
    return only.reply ? std::nullopt : std::optional(requests.missingReply(only.request, contents));
}

std::optional<Violation> callsHoldNoWriteLock(const Specification &, const QList<Exchange> &exchanges,
                                              const requestfile::Contents &)
{
    const Exchange &only = exchanges.constFirst();
    return std::ranges::any_of(only.calls, &ServiceCall::holdsWriteLock)
               ? std::optional(Violation::ofRun(ProgramFault::CallHoldsLock, only))
               : std::nullopt;
}

ProgramRun observedRun(HistoryPlanner &planner, const ProgramHistory &prefix, const ProgramStep &step)
{
    const auto seen = planner.observeStep(prefix, step);
    return seen ? seen->result.runs.constFirst() : ProgramRun();
}

/// The requests, and whatever else leaves their emails to the next pass. A submit() that also tries to send them finds the
/// service down, and a relay that sends only older emails has to wait.
ProgramHistory queuing(HistoryPlanner &planner, ProgramHistory steps)
{
    const bool sendsItself = !observedRun(planner, {}, steps.constFirst()).exchange.calls.isEmpty();
    for (ProgramStep &step : steps)
        step = sendsItself ? withServiceFault(step, {.downSeconds = ServiceFault::forever}) : step;
    if (observedRun(planner, steps, {.entry = EntryPoint::Relay}).exchange.calls.isEmpty())
        steps.append({ProgramStep::Kind::Wait, {}, 1});
    return steps;
}

/// The passes after a fault. If the relay reads the clock, they start an hour later, when a key made from the time has changed.
ProgramHistory recovery(HistoryPlanner &planner, const ProgramHistory &prefix, const ProgramStep &finish)
{
    return readsClock(planner, prefix, finish.withoutFault()) ? ProgramHistory{{ProgramStep::Kind::Wait, {}, 1}, finish}
                                                              : ProgramHistory{finish};
}

ProgramHistory withoutWriteLock(ProgramHistory steps)
{
    for (ProgramStep &step : steps)
        step.rule = callsHoldNoWriteLock;
    return steps;
}

QList<PlannedHistory> outboxHistories(HistoryPlanner &planner, ProgramCheck check)
{
    using enum ProgramCheck;
    const auto submit = [&planner](int scope, int rid, int payload) {
        return ProgramStep{.request = planner.request(scope, rid, payload)};
    };
    const ProgramStep a = submit(0, 0, 0), b = submit(0, 1, 1), relay{.entry = EntryPoint::Relay};
    const ProgramStep finish{.entry = EntryPoint::Relay, .hourlyRuns = 24, .rule = relayIsFinished};
    const ServiceFault outage{.downSeconds = ServiceFault::forever};
    // Observing runs the program, so only the checks of the relay pay for it.
    const bool needsTwo = check == RelayCrash || check == RelayTimeout || check == RelayLock;
    // Equal payloads expose a relay that finds its rows by their contents.
    const bool hasEqualPayloads = (needsTwo || check == RelayRejection) && planner.canUse({EmailPerRequest});
    const ProgramStep second = hasEqualPayloads ? submit(0, 1, 0) : b;
    const ProgramHistory queued = check < RelayCrash ? ProgramHistory()
                                                     : queuing(planner, needsTwo ? ProgramHistory{a, second} : ProgramHistory{a});
    switch (check) {
    case EmailFirst: return {{{a, finish}}};
    case EmailCrash:
        return historiesAround({}, crashesOf(planner, {}, a), {finish}) +
               historiesAround({}, crashesOf(planner, {}, a), {a, finish});
    case EmailReplies: return {{{a, a, submit(0, 0, 1), finish, a, finish}}};
    case EmailPerRequest: {
        constexpr int kQueueLength = 11; // One more than a small batch.
        ProgramHistory queue{a, submit(0, 1, 0), submit(1, 0, 0), {.request = unusualRequest(a.request.rid)}};
        for (const Request &request : requestsWithSimilarKeys(b.request.payload))
            queue.append({.request = request});
        for (int i = int(queue.size()); i < kQueueLength; ++i)
            queue << submit(0, i, i);
        QList<PlannedHistory> all{{{a, finish, submit(0, 1, 0), finish}}, {queue << finish}};
        if (ProgramHistory pair = requestsSharingKey(planner); !pair.isEmpty())
            all.append({pair << finish});
        return all;
    }
    case EmailRace: return historiesAround({}, racesOf(planner, {}, a, a), {a, finish});
    case SubmitOutage: return {{{withServiceFault({.request = a.request, .rule = submitReplies}, outage), finish}}};
    case RelayCrash:
        return historiesAround(queued, crashesOf(planner, queued, relay), recovery(planner, queued, finish)) +
               repeatedCrashes(planner, queuing(planner, {a}), relay, {relay});
    case RelayTimeout:
        return historiesAround(queued, timeoutsOf(planner, queued, relay), recovery(planner, queued, finish)) +
               repeatedTimeouts(planner, queuing(planner, {a}), relay, {relay}, planner.canUse({RelayCrash}));
    case RelayOutage:
        return historiesAround(queued, {withServiceFault({.entry = EntryPoint::Relay, .hourlyRuns = 12}, outage)}, {finish});
    case RelayRejection: {
        const ProgramStep rejected{.request = {kRejectedScope, a.request.rid, second.request.payload}};
        return {{{rejected, a, finish}}};
    }
    case RelayRequest:
        return historiesAround(queued, racesOf(planner, queued, relay, b),
                               planner.canUse({EmailReplies}) ? ProgramHistory{b, finish} : ProgramHistory{finish});
    case RelayRace: return historiesAround(queued, racesOf(planner, queued, relay, relay), {finish});
    default: return {{withoutWriteLock(queued + ProgramHistory{relay})}, {withoutWriteLock({a})}};
    }
}

} // namespace

const Assignment &outboxAssignment()
{
    using enum ProgramCheck;
    static const Assignment assignment{
        .id = QStringLiteral("outbox"),
        .fileName = QStringLiteral("outbox.py"),
        .starter = QStringLiteral("outbox.py"),
        .schema = handlerAssignment().schema + QStringLiteral("\nCREATE TABLE outbox(\n"
                                                              "  id INTEGER PRIMARY KEY AUTOINCREMENT,\n"
                                                              "  scope TEXT NOT NULL, payload TEXT NOT NULL,\n"
                                                              "  sent INTEGER NOT NULL DEFAULT 0);"),
        .hasRelay = true,
        .service = Assignment::Service{QStringLiteral("mail"), QT_TRANSLATE_NOOP("Program", "email service"),
                                       QT_TRANSLATE_NOOP("Program", "email"), QStringLiteral("mails"),
                                       QStringLiteral("14-outbox"),
                                       QT_TRANSLATE_NOOP("Program", "The relay delivers at least once. Each email is sent only "
                                                                    "once because this service deduplicates by key.")},
        .stageList = {{ProgramStage::Outbox,
                       {EmailFirst, EmailCrash, EmailReplies, EmailPerRequest, EmailRace, SubmitOutage, RelayCrash, RelayTimeout,
                        RelayOutage, RelayRejection, RelayRequest, RelayRace, RelayLock},
                       RelayCrash}},
        .rules = {{"queue",
                   QT_TRANSLATE_NOOP("Program", "Commit the email with the job"),
                   {EmailFirst, EmailCrash, EmailReplies, EmailPerRequest, EmailRace}},
                  {"outage", QT_TRANSLATE_NOOP("Program", "Reply while the service is down"), {SubmitOutage}},
                  {"relay",
                   QT_TRANSLATE_NOOP("Program", "Make the relay safe to repeat"),
                   {RelayCrash, RelayTimeout, RelayOutage, RelayRequest, RelayRace}},
                  {"rejection", QT_TRANSLATE_NOOP("Program", "Drop a rejected email"), {RelayRejection}, false},
                  {"lock", QT_TRANSLATE_NOOP("Program", "Call without the write lock"), {RelayLock}, false}},
        .histories = outboxHistories,
        .invariant = emailsHaveJobs};
    return assignment;
}

} // namespace retrylab
