#include "simulation/engine/statekey.h"

#include <QDataStream>

#include <algorithm>
#include <limits>
#include <numeric>

namespace retrylab {

namespace {

QByteArray storedState(const RunState &run)
{
    QByteArray key;
    QDataStream out(&key, QIODevice::WriteOnly);
    const Moment &moment = run.log.latest();
    for (const Moment::Job &job : moment.jobs())
        out << job.row.id << job.row.payload << job.row.scope << job.row.rid;
    for (const Moment::Record &record : moment.records())
        out << record.row.rowid << record.row.scope << record.row.rid << record.row.payload << record.row.result.value_or(-1);
    for (const Moment::Message &message : moment.outbox())
        out << message.row.id << message.row.sentAt.has_value();
    for (const Moment::Mail &mail : moment.mails())
        out << mail.row.number << mail.row.recipient << mail.row.text;
    for (const Moment::Charge &charge : moment.charges())
        out << charge.row.key << charge.row.reference << charge.row.refunded;
    for (const Moment::Number &number : moment.numbers())
        out << number.row.key << number.row.result;
    out << qint64(std::ranges::count_if(moment.assessment().requests(), &Evidence::undone, &RequestAssessment::evidence));
    out << (run.services.callsServed() > run.log.experiment().fatefulCall) << run.workers.hasRelayStarted()
        << run.workers.failedRelayRounds();
    return key;
}

/// Whether the remaining waits can carry the clock into the next second. If not, its milliseconds do not affect a lease.
bool millisecondsMatter(const RunState &run)
{
    const Experiment &experiment = run.log.experiment();
    if (run.workers.isAnyBlocked() || !run.network.inFlight().isEmpty() || experiment.design.steps.contains(Step::BeginDeferred))
        return true; // Waits other than backoff can end too.
    qint64 latest = run.log.clock().now() % 1000;
    qint64 remaining = 0;
    for (int i = 0; i < run.clients.count(); ++i) {
        const ClientState &client = run.clients[i];
        if (client.hasTimer())
            latest = std::max(latest, client.deadline % 1000);
        for (int left = client.attemptsLeft; left > 0; --left)
            remaining += experiment.policy.pauseMs(i, client.requestIndex, experiment.policy.tries - left) % 1000 +
                         (left > 1 ? experiment.policy.timeoutMs % 1000 : 0);
    }
    return latest + remaining >= 1000;
}

/// Whether the run can last long enough for a record to expire, or for a request to be rejected as too old.
bool agesMatter(const RunState &run)
{
    const Experiment &experiment = run.log.experiment();
    qint64 limit = experiment.keepSeconds.value_or(std::numeric_limits<qint64>::max());
    qint64 attemptMs = experiment.policy.timeoutMs + (qint64(experiment.policy.backoffMs) << experiment.policy.tries);
    for (const int attempt : {1, 2}) {
        const Design &design = experiment.designOfTry(attempt);
        if (design.steps.contains(Step::CheckAge))
            limit = std::min(limit, design.maxAgeSeconds);
        attemptMs += qint64(design.leaseSeconds) * 1000 + design.steps.size() * experiment.file.lockWaitMs;
    }
    const qint64 requestSeconds = (attemptMs * experiment.policy.tries + experiment.firstTryDelayMs) / 1000 + 1 +
                                  experiment.retryAfterSeconds.value_or(0);
    return run.log.clock().seconds() - experiment.labSeconds + requestSeconds * experiment.plannedRequests() >= limit;
}

/// Every time that can decide an expiry, and the earlier expiries on which the verdict depends.
QByteArray agesOf(const RunState &run, const SymmetryPermutation &permutation)
{
    QByteArray key;
    QDataStream out(&key, QIODevice::WriteOnly);
    out << run.log.clock().now() << run.log.clock().seconds();
    for (const Moment::Record &record : run.log.latest().records())
        out << record.row.storedAt;
    for (const int index : permutation.workers) {
        if (const WorkerState &worker = run.workers[index]; worker.attempt)
            out << worker.startSeconds << worker.attempt->firstSentSeconds << worker.lockDeadline;
    }
    for (const int index : permutation.clients) {
        const ClientState &client = run.clients[index];
        const Evidence evidence = run.log.latest().assessment().of(client.lastSent).evidence;
        out << (client.hasTimer() ? client.deadline : -1) << client.firstSent.value_or(ClientState::FirstSent()).ms
            << evidence.expired << evidence.expectsRecord << evidence.acknowledged;
    }
    return key;
}

/// An idle worker matters only to a client that is about to send. Until a kill, the clients' states say which workers are idle.
bool hasFuture(const RunState &run, const WorkerState &worker)
{
    if (worker.phase != WorkerState::Phase::Idle || worker.attempt || worker.isRelay || !worker.history.isEmpty())
        return worker.phase != WorkerState::Phase::Dead;
    for (int i = 0; i < run.clients.count(); ++i) {
        if (run.clients[i].phase == ClientState::Phase::BackingOff)
            return true;
    }
    return false;
}

/// Encodes workers, clients and messages for the given order of clients, and fills in the order of the workers.
QByteArray volatileState(const RunState &run, SymmetryPermutation &permutation, bool sortsWorkers, KillHistory killHistory)
{
    const Experiment &experiment = run.log.experiment();
    const LabClock &clock = run.log.clock();
    // With a lease, the time and the length of each backoff matter too.
    const int lease = std::max(experiment.designOfTry(1).leaseSeconds, experiment.designOfTry(2).leaseSeconds);
    const bool countsMs = lease > 0 && millisecondsMatter(run);
    const QList<Moment::Record> &records = run.log.latest().records();
    const auto isStored = [&records](qint64 at) {
        return std::ranges::any_of(records, [at](const Moment::Record &record) { return record.row.storedAt == at; });
    };
    const auto positionOf = [&permutation](int client) { return int(permutation.clients.indexOf(client)); };

    // Message faults leave many attempts that no client waits for. They differ only in their number, which is then irrelevant.
    const bool areAttemptsAlike = experiment.messages && !experiment.retryDesign && !experiment.fault.place.step() &&
                                  experiment.policy.retryAs == RetryAs::Same;
    const bool keepsKills = killHistory == KillHistory::Kept;
    const auto numberOf = [&](const Attempt &attempt) {
        return !keepsKills || (areAttemptsAlike && attempt.client >= 0 && run.clients.isLate(attempt)) ? 0 : attempt.number;
    };

    qint64 oldestRequestAge = 0;
    std::vector<std::pair<QByteArray, int>> workers;
    for (const WorkerState &worker : run.workers.states()) {
        QByteArray key;
        QDataStream out(&key, QIODevice::WriteOnly);
        out << int(worker.phase) << worker.isRelay;
        if (worker.phase != WorkerState::Phase::Dead)
            out << worker.hasUnreadFile << worker.history;
        if (worker.phase != WorkerState::Phase::Dead && worker.attempt) {
            out << worker.step << int(worker.txn) << worker.isStale << worker.isLockReleased << positionOf(worker.attempt->client)
                << worker.attempt->requestIndex << numberOf(*worker.attempt);
            if (lease > 0) {
                out << clock.seconds() - worker.startSeconds << isStored(worker.seenStoredAt);
                oldestRequestAge = std::max(oldestRequestAge, clock.seconds() - worker.startSeconds);
            }
        }
        workers.emplace_back(key, int(workers.size()));
    }
    if (sortsWorkers)
        std::sort(workers.begin(), workers.end());
    permutation.workers.clear();
    QByteArray key;
    QDataStream out(&key, QIODevice::WriteOnly);
    for (const auto &[worker, index] : workers) {
        if (!keepsKills && !hasFuture(run, run.workers[index]))
            continue;
        permutation.workers.append(index);
        out << worker;
    }
    for (const int index : std::as_const(permutation.clients)) {
        const ClientState &client = run.clients[index];
        out << int(client.phase) << client.requestIndex;
        if (keepsKills && (!areAttemptsAlike || client.phase != ClientState::Phase::Done))
            out << client.attemptNumber << client.attemptsLeft;
        if (experiment.script.followUps.contains(FollowUp::RetryAlone))
            out << client.hasGivenUp;
        if (experiment.messages) // A reply can be lost, and the verdict depends on whether one arrived.
            out << run.log.latest().assessment().of(client.lastSent).evidence.acknowledged;
        if (lease > 0 && client.hasTimer() && (client.attemptsLeft > 0 || experiment.requestsEach > 1 || experiment.messages))
            out << std::max<qint64>(countsMs ? client.deadline - clock.now() : client.deadline / 1000 - clock.now() / 1000, 0);
    }
    out << run.workers.queue().size();
    for (const Attempt &queued : run.workers.queue())
        out << positionOf(queued.client) << queued.requestIndex << numberOf(queued);
    for (const bool isReply : {false, true}) { // The order between a request and a reply is irrelevant.
        for (const NetworkMessage &message : run.network.inFlight()) {
            if (message.reply.has_value() != isReply)
                continue;
            out << isReply << positionOf(message.attempt.client) << message.attempt.requestIndex << message.isDuplicated
                << (message.isDuplicated ? message.attempt.number : numberOf(message.attempt));
            if (isReply)
                out << int(message.reply->reply->kind) << message.reply->reply->retryAfterSeconds;
        }
    }
    if (lease > 0) {
        out << (countsMs ? clock.now() % 1000 : -1);
        for (const Moment::Record &record : records) // A lease that has expired for every worker stays expired.
            out << (record.row.result ? 0 : std::min(clock.seconds() - record.row.storedAt, lease + oldestRequestAge));
    }
    if (keepsKills && run.workers.isAnyBlocked()) { // In a deadlock, the order of the timers decides what happens.
        QList<Choice> timers = run.scheduler.timers();
        std::ranges::stable_sort(timers, [&run](const Choice &a, const Choice &b) {
            return run.scheduler.deadlineOf(a) < run.scheduler.deadlineOf(b);
        });
        for (Choice &timer : timers)
            timer = permutation.toCanonical(timer);
        out << scheduleText(timers);
    }
    return agesMatter(run) ? QByteArray(key + agesOf(run, permutation)) : key;
}

} // namespace

std::pair<QByteArray, SymmetryPermutation> stateKey(const RunState &run, KillHistory killHistory)
{
    const Experiment &experiment = run.log.experiment();
    const auto uses = [&experiment](Step step) {
        return experiment.design.steps.contains(step) || experiment.designOfTry(2).steps.contains(step);
    };
    // Clients with the same request are symmetric, except in a deadlock, where the first client times out first. A fault that
    // targets one client also distinguishes it from the others.
    const bool areClientsSymmetric = experiment.sharedRequest && experiment.requestsEach <= 1 && experiment.policy.jitter <= 0 &&
                                     experiment.policy.retryAs != RetryAs::NewNumber && !uses(Step::BeginDeferred) &&
                                     experiment.target().kind == FaultTarget::Kind::FirstAttempts;
    const bool areWorkersSymmetric = !uses(Step::Remember) &&
                                     std::ranges::none_of(run.workers.states(), &WorkerState::hasUnreadFile);
    SymmetryPermutation candidate;
    candidate.clients.resize(run.clients.count());
    std::iota(candidate.clients.begin(), candidate.clients.end(), 0);
    // The representative is the permutation with the smallest encoding.
    QByteArray smallest;
    SymmetryPermutation representative;
    do {
        const QByteArray key = volatileState(run, candidate, areWorkersSymmetric, killHistory);
        if (smallest.isEmpty() || key < smallest) {
            smallest = key;
            representative = candidate;
        }
    } while (areClientsSymmetric && std::next_permutation(candidate.clients.begin(), candidate.clients.end()));
    return {storedState(run) + smallest, representative};
}

} // namespace retrylab
