#include "export/runfile/validation.h"

#include "model/events/eventkinds.h"
#include "model/history/trafficscore.h"

#include <QCoreApplication>

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

struct ValidationText
{
    Q_DECLARE_TR_FUNCTIONS(RunFile)
};

constexpr int kMaxWorkers = maxRecordedWorkers, kMaxOps = 1'000'000;
constexpr int kMaxItems = 64; ///< The maximum number of steps in a design.
/// Far beyond any real run, and small enough that sums and unit conversions cannot overflow.
constexpr qint64 kLargestCount = 100'000'000, kLargestSeconds = 1'000'000'000'000, kLargestMs = kLargestSeconds * 1000;

bool isWithin(qint64 value, qint64 low, qint64 high)
{
    return value >= low && value <= high;
}

bool areValid(const QList<Origin> &origins, qsizetype rows)
{
    return origins.size() == rows && std::all_of(origins.begin(), origins.end(), [](const Origin &origin) {
               return isWithin(origin.worker, -1, kMaxWorkers) && isWithin(origin.client, -1, limits::clients.high) &&
                      isWithin(origin.tryNo, 0, kLargestCount) && isWithin(origin.item, 0, kMaxItems);
           });
}

/// Each row has an origin, and rows come in the order of their keys.
template<typename Row>
bool areValid(const QList<Row> &rows, const QList<Origin> &origins)
{
    return areValid(origins, rows.size()) &&
           std::is_sorted(rows.begin(), rows.end(), [](const Row &a, const Row &b) { return keyOf(a) < keyOf(b); });
}

/// The requirements that differ between a worker and the relay.
bool fitsItsProcess(const Event &event)
{
    if (event.relay)
        return event.kind != EventKind::StepDone || !event.facts->job;
    return event.kind != EventKind::RequestReceived || (event.request.has_value() && event.client >= 0);
}

bool hasNumbersInRange(const Event &event, const Experiment &experiment)
{
    const qsizetype steps = std::max({experiment.design.steps.size(), experiment.designOfTry(2).steps.size(),
                                      experiment.design.relay.size(), experiment.designOfTry(2).relay.size()});
    return isWithin(event.worker, -1, kMaxWorkers) && isWithin(event.client, -1, experiment.clients - 1) &&
           isWithin(event.step, event.op >= 0 ? 0 : -1, steps) && isWithin(event.op, -1, kMaxOps) &&
           isWithin(event.tryNo, 0, kLargestCount) && event.times >= 1 && event.ns >= 0 &&
           isWithin(event.ms, -kLargestMs, kLargestMs) && isWithin(event.labMs, -kLargestMs, kLargestMs);
}

bool hasValidCut(const Event &event)
{
    constexpr qsizetype maxOutcomes = 100;
    const auto isInRange = [](const CutOutcome &one) {
        return one.causes.size() <= 2 * qsizetype(kCauseKinds) && isWithin(one.result.detail.copies, 0, kLargestCount) &&
               isWithin(one.result.detailAfterKill.copies, 0, kLargestCount);
    };
    return (!event.powerCut || event.kind == EventKind::Killed) &&
           (!event.cut || (event.kind == EventKind::FileRead && event.cut->outcomes.size() <= maxOutcomes &&
                           std::ranges::all_of(event.cut->outcomes, isInRange) &&
                           isWithin(event.cut->shown, 0, event.cut->outcomes.size() - 1)));
}

bool hasValidRows(const Event &event)
{
    const auto &changes = event.changes;
    const auto &outside = event.outside;
    return (!changes || (areValid(changes->rows.jobsAdded, changes->jobOrigins) &&
                         areValid(changes->rows.recordsAdded, changes->recordOrigins) &&
                         areValid(changes->rows.outboxAdded, changes->outboxOrigins))) &&
           (!outside || (areValid(outside->mailOrigins, outside->rows.added.mails.size()) &&
                         areValid(outside->chargeOrigins, outside->rows.added.charges.size()) &&
                         areValid(outside->numberOrigins, outside->rows.added.numbers.size())));
}

QString clientLimitText()
{
    return ValidationText::tr("it exceeds the limit of %L1 clients").arg(limits::clients.high);
}

} // namespace

QString exceededLimit(const Experiment &experiment)
{
    if (std::max(experiment.workers, experiment.relays) > limits::clients.high)
        return ValidationText::tr("it exceeds the limit of %L1 workers or relays at a time").arg(limits::clients.high);
    if (experiment.trafficRequests > limits::trafficRequests.high)
        return ValidationText::tr("it exceeds the limit of %L1 requests").arg(limits::trafficRequests.high);
    return experiment.clients > limits::clients.high ? clientLimitText() : QString();
}

QString exceededLimit(const Event &event)
{
    if (event.worker > kMaxWorkers)
        return ValidationText::tr("it exceeds the limit of %L1 worker processes").arg(kMaxWorkers);
    return event.client >= limits::clients.high ? clientLimitText() : QString();
}

bool isValid(const Experiment &e)
{
    const auto areUpTo = [](qint64 high, std::initializer_list<qint64> values) {
        return std::min(values) >= 0 && std::max(values) <= high;
    };
    const FaultPlace &place = e.fault.place;
    return areUpTo(limits::clients.high, {e.clients, e.workers, e.relays}) && areUpTo(limits::jitter.high, {e.policy.jitter}) &&
           areUpTo(limits::trafficRequests.high, {e.trafficRequests, e.cutAfterRequests, e.fault.target.request}) &&
           (e.isTraffic() || !place.isAnywhere()) && areUpTo(limits::perMillion.high, {e.fault.target.perMillion}) &&
           areUpTo(kMaxItems, {place.step().value_or(0), place.relayStep().value_or(0)}) &&
           areUpTo(kLargestCount, {place.fileOp().value_or(0), e.cutOutcome}) &&
           areUpTo(kLargestCount, {e.requestsEach, e.policy.tries, e.policy.backoffMs}) &&
           areUpTo(kLargestSeconds,
                   {e.keepSeconds.value_or(0), e.retryAfterSeconds.value_or(0), e.policy.timeoutMs, e.firstTryDelayMs}) &&
           isWithin(e.labSeconds, -kLargestSeconds, kLargestSeconds) && e.problem().isEmpty() && !problemOf(e.design) &&
           !problemOf(e.designOfTry(2));
}

bool isValid(const TrafficSummary &baseline)
{
    const TrafficScore &score = baseline.score;
    const auto isTime = [](qint64 ms) { return isWithin(ms, 0, kLargestMs); };
    const auto isCount = [](qint64 count) { return isWithin(count, 0, kLargestCount); };
    const QList<qint64> counts{score.kills, score.lostReplies, score.retries, score.gaveUp, score.deletedRecords, score.fsyncs};
    return isValid(baseline.experiment) && baseline.experiment.isTraffic() &&
           baseline.cells.size() <= limits::trafficRequests.high &&
           std::ranges::all_of(baseline.times.first + baseline.times.retries, isTime) && std::ranges::all_of(counts, isCount);
}

bool EventChecker::accept(const Event &event)
{
    m_eventCount += event.times;
    return hasRequiredFields(event) && fitsItsProcess(event) && hasNumbersInRange(event, m_experiment) && hasValidRows(event) &&
           hasValidCut(event) && m_eventCount <= kLargestCount && followsEarlierEvents(event);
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
