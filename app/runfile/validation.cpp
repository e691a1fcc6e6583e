#include "runfile/validation.h"

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

constexpr int kMostWorkers = 10'000, kMostOps = 1'000'000;
constexpr int kMostItems = 64; ///< A design has no more steps.
/// Far beyond any real run, and small enough that sums and unit conversions cannot overflow.
constexpr qint64 kLargestCount = 100'000'000, kLargestSeconds = 1'000'000'000'000, kLargestMs = kLargestSeconds * 1000;

bool isWithin(qint64 value, qint64 low, qint64 high)
{
    return value >= low && value <= high;
}

bool needsWorker(EventKind kind)
{
    switch (kind) {
    case EventKind::WorkerStarted:
    case EventKind::RequestReceived:
    case EventKind::StepReached:
    case EventKind::FileOpReached:
    case EventKind::StepBlocked:
    case EventKind::StepDone:
    case EventKind::Replied:
    case EventKind::CallSent:
    case EventKind::WorkFinished:
    case EventKind::Killed:
    case EventKind::WorkerEnded:
    case EventKind::KillPointMissed: return true;
    default: return false;
    }
}

bool needsClient(EventKind kind)
{
    return kind == EventKind::RequestSent || kind == EventKind::ClientTimedOut || kind == EventKind::ClientBacksOff ||
           kind == EventKind::ClientGaveUp || kind == EventKind::Replied || kind == EventKind::RequestQueued ||
           kind == EventKind::RequestLost || kind == EventKind::MessageDoubled || kind == EventKind::MessageHeld;
}

bool areSound(const QList<Origin> &origins, qsizetype rows)
{
    return origins.size() == rows && std::all_of(origins.begin(), origins.end(), [](const Origin &origin) {
               return isWithin(origin.worker, -1, kMostWorkers) && isWithin(origin.client, -1, limits::clients.high) &&
                      isWithin(origin.tryNo, 0, kLargestCount) && isWithin(origin.item, 0, kMostItems);
           });
}

/// Each row has an origin, and rows come in the order of their keys.
template<typename Row>
bool areSound(const QList<Row> &rows, const QList<Origin> &origins)
{
    return areSound(origins, rows.size()) &&
           std::is_sorted(rows.begin(), rows.end(), [](const Row &a, const Row &b) { return keyOf(a) < keyOf(b); });
}

bool hasWhatItNeeds(const Event &event)
{
    switch (event.kind) {
    case EventKind::RequestSent:
    case EventKind::RequestQueued:
    case EventKind::RequestLost:
    case EventKind::MessageHeld:
    case EventKind::MessageDoubled: return event.request.has_value();
    case EventKind::RequestReceived: return event.relay || (event.request.has_value() && event.client >= 0);
    case EventKind::StepDone: return event.facts.has_value() && !(event.relay && event.facts->job);
    case EventKind::Replied: return event.request.has_value() && event.reply.has_value();
    case EventKind::CallSent: return event.call.has_value();
    case EventKind::CallAnswered: return event.call.has_value() && event.callAnswer.has_value();
    case EventKind::Failed: return event.error.has_value();
    default: return true;
    }
}

bool hasNumbersInRange(const Event &event, const Experiment &experiment)
{
    const qsizetype steps = std::max({experiment.design.steps.size(), experiment.designOfTry(2).steps.size(),
                                      experiment.design.relay.size(), experiment.designOfTry(2).relay.size()});
    const bool isInStep = event.kind == EventKind::StepReached || event.kind == EventKind::StepDone || event.op >= 0;
    return isWithin(event.worker, needsWorker(event.kind) ? 0 : -1, kMostWorkers) &&
           isWithin(event.client, needsClient(event.kind) ? 0 : -1, experiment.clients - 1) &&
           isWithin(event.step, isInStep ? 0 : -1, steps) && isWithin(event.op, -1, kMostOps) &&
           isWithin(event.tryNo, 0, kLargestCount) && event.times >= 1 && event.ns >= 0 &&
           isWithin(event.ms, -kLargestMs, kLargestMs) && isWithin(event.labMs, -kLargestMs, kLargestMs);
}

bool hasSoundRows(const Event &event)
{
    const auto &changes = event.changes;
    const auto &outside = event.outside;
    return (!changes || (areSound(changes->rows.jobsAdded, changes->jobOrigins) &&
                         areSound(changes->rows.recordsAdded, changes->recordOrigins) &&
                         areSound(changes->rows.outboxAdded, changes->outboxOrigins))) &&
           (!outside || (areSound(outside->mailOrigins, outside->rows.added.mails.size()) &&
                         areSound(outside->chargeOrigins, outside->rows.added.charges.size()) &&
                         areSound(outside->numberOrigins, outside->rows.added.numbers.size())));
}

} // namespace

bool isValid(const Experiment &e)
{
    const auto areUpTo = [](qint64 high, std::initializer_list<qint64> values) {
        return std::min(values) >= 0 && std::max(values) <= high;
    };
    return areUpTo(limits::clients.high, {e.clients, e.workers, e.relays}) && areUpTo(limits::jitter.high, {e.policy.jitter}) &&
           areUpTo(kMostItems, {e.killGap.value_or(0), e.relayKillGap.value_or(0)}) &&
           areUpTo(kLargestCount, {e.killOp.value_or(0), e.requestsEach, e.policy.tries, e.policy.backoffMs}) &&
           areUpTo(kLargestSeconds,
                   {e.keepSeconds.value_or(0), e.retryAfterSeconds.value_or(0), e.policy.timeoutMs, e.firstTryDelayMs}) &&
           isWithin(e.labSeconds, -kLargestSeconds, kLargestSeconds) && e.problem().isEmpty() && !problemOf(e.design) &&
           !problemOf(e.designOfTry(2));
}

bool EventChecker::accept(const Event &event)
{
    m_eventCount += event.times;
    return hasWhatItNeeds(event) && hasNumbersInRange(event, m_experiment) && hasSoundRows(event) &&
           m_eventCount <= kLargestCount && followsEarlierEvents(event);
}

bool EventChecker::followsEarlierEvents(const Event &event)
{
    if (event.kind == EventKind::RunStarted) // Also any event without a "kind" field.
        return !std::exchange(m_hasStarted, true);
    if (!m_hasStarted) // The lab file could not be opened.
        return event.worker < 0 && event.client < 0;
    switch (event.kind) {
    case EventKind::WorkerStarted: m_workers[event.worker].isRelay = event.relay; return true;
    case EventKind::RequestReceived:
        m_workers[event.worker].attempt = event.tryNo;
        return m_workers[event.worker].isRelay == event.relay;
    case EventKind::StepDone: {
        const Worker worker = m_workers.value(event.worker);
        const QList<Step> &steps = event.relay ? m_experiment.design.relay : m_experiment.designOfTry(event.tryNo).steps;
        return worker.isRelay == event.relay && worker.attempt == event.tryNo && event.step < steps.size();
    }
    default: return true;
    }
}

} // namespace retrylab
