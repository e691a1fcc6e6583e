#include "simulation/engine/workers.h"

#include "model/design/jobids.h"

#include <algorithm>
#include <utility>

namespace retrylab {

using namespace protocol;
using WorkerPhase = WorkerState::Phase;

namespace {

Handle handleCommandOf(const WorkerState &worker, const Experiment &experiment, qint64 labSeconds, bool skipsPromisedIds)
{
    const Attempt &attempt = *worker.attempt;
    return {worker.design(experiment), attempt.request,        labSeconds,
            attempt.firstSentSeconds,  worker.isRelay,         attempt.previousRid,
            skipsPromisedIds,          worker.hasExpiredMemory};
}

/// Whether a design of this run promises job IDs, or an earlier run left a record with the ID that a new job could get.
bool mayHavePromisedIds(const Moment &start)
{
    const Experiment &experiment = start.experiment();
    qint64 lastJob = 0;
    for (const Moment::Job &job : start.jobs())
        lastJob = std::max(lastJob, job.row.id);
    return promisesJobId(experiment.design) || promisesJobId(experiment.designOfTry(2)) ||
           std::ranges::any_of(start.records(), [lastJob](const Moment::Record &record) { return record.row.result > lastJob; });
}

/// The total of the clock's moves since this worker received its request; nothing if there was none.
std::optional<qint64> secondsMovedDuringRequest(const QList<Event> &events, int worker)
{
    std::optional<qint64> seconds;
    for (auto event = events.crbegin(); event != events.crend(); ++event) {
        if (event->kind == EventKind::RequestReceived && event->worker == worker)
            break;
        if (event->kind == EventKind::ClockMoved)
            seconds = seconds.value_or(0) + event->ms / 1000;
    }
    return seconds;
}

} // namespace

Workers::Workers(EventLog &log, DecisionLog &decisions, FileWatcher &watcher, ServiceDispatcher &services, WorkerPool &pool)
    : m_log(log), m_decisions(decisions), m_watcher(watcher), m_services(services), m_pool(pool)
{
    connect(&services, &ServiceDispatcher::served, this, &Workers::onServed);
}

Workers::~Workers()
{
    for (int i = 0; i < count(); ++i) {
        const WorkerState &worker = state(i);
        if (!m_processes[std::size_t(i)])
            continue;
        process(i).disconnect(this);
        // A worker that holds a lock is killed, so that the next reader need not wait. A run that was cut short has no reader.
        if (worker.phase == WorkerPhase::AtStep && worker.op < 0 && (worker.txn == TxnState::None || m_decisions.isCutShort()))
            process(i).send(GiveUp{});
        else if (worker.phase != WorkerPhase::Idle)
            continue;
        m_pool.giveBack(std::move(m_processes[std::size_t(i)]));
    }
}

bool Workers::isAnyBlocked() const
{
    return isAnyAlive([](const WorkerState &worker) { return worker.phase == WorkerPhase::Blocked; });
}

bool Workers::involves(int client) const
{
    return std::ranges::any_of(m_queue, [client](const Attempt &attempt) { return attempt.client == client; }) ||
           isAnyAlive([client](const WorkerState &w) { return w.attempt && w.attempt->client == client; });
}

int Workers::atKillPoint() const
{
    const Experiment &experiment = m_log.experiment();
    const auto found = std::ranges::find_if(m_alive, [&](int index) {
        const WorkerState &worker = (*this)[index];
        return worker.attempt && worker.dies && worker.step == worker.killStep() && worker.op == worker.killOp(experiment) &&
               worker.phase != WorkerPhase::Dying;
    });
    return found == m_alive.end() ? -1 : *found;
}

bool Workers::isOtherInTransaction(int index) const
{
    return isAnyAlive(
        [self = &(*this)[index]](const WorkerState &worker) { return &worker != self && worker.txn != TxnState::None; });
}

bool Workers::blocksWriters() const
{
    const bool isWal = m_log.experiment().file.journal == Journal::Wal;
    return isAnyAlive(
        [isWal](const WorkerState &worker) { return worker.txn == TxnState::Write || (!isWal && worker.txn == TxnState::Read); });
}

bool Workers::waitsForOtherProgram() const
{
    // An autocommit statement holds its lock without a transaction, while it is paused or is about to try again.
    const auto mayHoldLock = [](const WorkerState &worker) {
        return worker.phase == WorkerPhase::Blocked ? worker.isLockReleased : worker.op >= 0 || worker.isBusy();
    };
    return !isAnyAlive(mayHoldLock) && std::ranges::any_of(m_alive, [this](int index) {
        return (*this)[index].phase == WorkerPhase::Blocked && !isOtherInTransaction(index);
    });
}

void Workers::expireMemory(qint64 storedUpTo)
{
    for (const int i : alive()) {
        if (WorkerState &worker = state(i); worker.newestKeySeconds && *worker.newestKeySeconds <= storedUpTo) {
            worker.newestKeySeconds.reset();
            worker.hasExpiredMemory = true;
            Event expired = m_log.event(EventKind::RecordsPurged);
            expired.worker = i;
            m_log.record(expired);
        }
    }
}

void Workers::enqueue(const Attempt &attempt)
{
    m_queue.append(attempt);
    assignQueued();
}

void Workers::assignQueued()
{
    while (!m_queue.isEmpty()) {
        const int index = acquire(false);
        if (index < 0)
            return;
        state(index).attempt = m_queue.takeFirst();
        if (state(index).phase == WorkerPhase::Idle)
            handOver(index);
    }
}

void Workers::wakeRelay()
{
    const Experiment &experiment = m_log.experiment();
    const auto busy = std::ranges::count_if(m_alive, [this](int index) { return state(index).isRelay && state(index).attempt; });
    const auto isSent = [](const Moment::Message &message) { return message.row.sentAt.has_value(); };
    if (experiment.design.relay.isEmpty() || m_failedRelayRounds >= experiment.policy.tries || busy >= experiment.relays ||
        std::all_of(m_log.latest().outbox().crbegin(), m_log.latest().outbox().crend(), isSent))
        return;
    const int index = acquire(true);
    if (index < 0)
        return;
    state(index).attempt = Attempt{-1, 0, ++m_relayRounds, {}, 0};
    if (state(index).phase == WorkerPhase::Idle)
        handOver(index);
}

/// An idle worker, or a new one if the limit allows it; otherwise -1.
int Workers::acquire(bool asRelay)
{
    int idle = -1;
    int running = 0;
    for (const int i : alive()) {
        const WorkerState &worker = state(i);
        if (worker.isRelay != asRelay)
            continue;
        ++running;
        if (worker.phase == WorkerPhase::Idle && !worker.attempt)
            idle = i;
    }
    if (idle >= 0 || running >= (asRelay ? m_log.experiment().relays : m_log.experiment().workers))
        return idle;
    const int index = count();
    m_states.emplace_back().isRelay = asRelay;
    m_alive << index;
    const WorkerProcess *added = m_processes.emplace_back(m_pool.take()).get();
    connect(added, &WorkerProcess::message, this, [this, index](const Message &message) { onMessage(index, message); });
    connect(added, &WorkerProcess::ended, this, [this, index](int signal) { onEnded(index, signal); });
    connect(added, &WorkerProcess::failed, this, [this, index](const Error &error) { onFailed(index, error); });
    if (added->isReady()) {
        state(index).phase = WorkerPhase::Idle;
        return index;
    }
    connect(added, &WorkerProcess::ready, this, [this, index] {
        Q_EMIT heartbeat();
        state(index).phase = WorkerPhase::Idle;
        handOver(index);
        Q_EMIT changed();
    });
    return index;
}

void Workers::handOver(int index)
{
    if (!m_watcher.isStillThere()) // The worker would open whatever has that name now. The run is about to end.
        return;
    WorkerState &worker = state(index);
    const Experiment &experiment = m_log.experiment();
    const bool opensFile = !std::exchange(worker.hasOpenedFile, true);
    if (opensFile) {
        m_log.record(eventOf(EventKind::WorkerStarted, index));
        process(index).send(Open{m_watcher.path(), experiment.file, m_watcher.skipsSyncs(), m_watcher.trace().has_value()});
    }
    worker.phase = opensFile ? WorkerPhase::Opening : WorkerPhase::Running;
    worker.step = -1;
    worker.op = -1;
    worker.until = 0;
    worker.killPoint = experiment.fault.place && isTargeted(worker) && !m_hasLostPower ? nextKillPoint(worker) : std::nullopt;
    worker.dies = worker.killPoint.has_value();
    m_wasRelayKilled = m_wasRelayKilled && !worker.isRelay;
    worker.lastTurn = ++m_turn;
    worker.startSeconds = m_log.clock().seconds();
    worker.seenStoredAt = -1;
    if (!m_skipsPromisedIds)
        m_skipsPromisedIds = mayHavePromisedIds(m_log.latest());
    process(index).send(handleCommandOf(worker, experiment, worker.startSeconds, *m_skipsPromisedIds));
    worker.hasExpiredMemory = false;
}

/// A relay's rounds count as requests. The one after a kill is spared, so that the outbox is drained at any kill rate.
bool Workers::isTargeted(const WorkerState &worker) const
{
    const Experiment &experiment = m_log.experiment();
    const Attempt &attempt = *worker.attempt;
    if (!worker.isRelay)
        return experiment.isTargeted(attempt.serial, attempt.number);
    if (!experiment.isTraffic() && experiment.target().kind == FaultTarget::Kind::FirstAttempts)
        return attempt.number == 1;
    return !m_wasRelayKilled && experiment.isRelayTargeted(attempt.number - 1);
}

FaultPlace::Index Workers::nextKillPoint(const WorkerState &worker)
{
    const Experiment &experiment = m_log.experiment();
    if (!experiment.fault.place.isAnywhere())
        return experiment.fault.stepFor(worker.isRelay);
    const int stream = worker.isRelay ? 0 : std::min(worker.attempt->number, 2);
    const int killPoints = int(worker.steps(experiment).size()) + 1;
    return m_decks.try_emplace(stream, experiment.policy.seed, stream, killPoints).first->second.draw();
}

void Workers::resume(int index, const Command &command)
{
    state(index).phase = WorkerPhase::Running;
    if (const auto *go = std::get_if<Go>(&command))
        state(index).until = go->until;
    process(index).send(command);
}

void Workers::step(const Choice &choice, Stride stride)
{
    WorkerState &worker = state(choice.index);
    const Experiment &experiment = m_log.experiment();
    worker.isLockReleased = false;
    worker.lastTurn = ++m_turn;
    if (worker.phase == WorkerPhase::AtStep && worker.op < 0) { // Between steps, a repeated Handle only sets the worker's clock.
        if (const auto moved = secondsMovedDuringRequest(m_log.timeline().events(), choice.index))
            process(choice.index).send(handleCommandOf(worker, experiment, worker.startSeconds + *moved, *m_skipsPromisedIds));
    }
    worker.isSteppedInto = stride == Stride::FileOperation && choice.untilOp < 0;
    Go go{worker.step + 1, {}};
    if (choice.untilOp >= 0)
        go.untilOp = choice.untilOp;
    else if (stride == Stride::FileOperation)
        go.untilOp = worker.op + 1;
    else if (worker.step == worker.killStep() && worker.killOp(experiment) > worker.op)
        go.untilOp = worker.killOp(experiment);
    else if (stride == Stride::UntilVisible &&
             std::ranges::count_if(m_alive, [this](int i) { return bool(state(i).attempt); }) <= 1)
        go.until = firstVisibleStep(worker);
    resume(choice.index, go);
}

/// The next step that is the last one, is the kill point, or follows a commit or a reply.
int Workers::firstVisibleStep(const WorkerState &worker) const
{
    const Experiment &experiment = m_log.experiment();
    const QList<Step> &steps = worker.steps(experiment);
    const Design &design = worker.design(experiment);
    const QList<CommitGroup> groups = worker.isRelay ? design.relayGroups() : design.commitGroups();
    const auto commits = [&groups](int step) { return std::ranges::find(groups, step, &CommitGroup::last) != groups.end(); };
    int until = worker.step + 1;
    while (until < steps.size() - 1 && until != worker.killStep() && !commits(until - 1) && steps[until - 1] != Step::Reply)
        ++until;
    return until;
}

void Workers::stopWaitingForLock(int index)
{
    resume(index, GiveUp{});
}

void Workers::kill(int index, bool byUser)
{
    WorkerState &worker = state(index);
    if (worker.isGone())
        return;
    worker.isKilledByUser = byUser;
    worker.phase = WorkerPhase::Dying;
    process(index).kill();
}

void Workers::cutPower(int index, bool byUser)
{
    m_hasLostPower = true;
    m_queue.clear();
    m_pendingCut = eventOf(EventKind::Killed, index);
    m_pendingCut->powerCut = true;
    m_pendingCut->byHand = byUser;
    for (const int i : alive())
        kill(i, byUser);
    if (m_alive.isEmpty())
        finishPowerCut();
}

void Workers::finishPowerCut()
{
    recordCrash(std::exchange(m_pendingCut, std::nullopt).value_or(Event()));
    Q_EMIT powerLost();
}

void Workers::dismissAll()
{
    for (const int i : alive()) {
        process(i).disconnect(this);
        process(i).kill();
        markDead(i);
        state(i).attempt.reset();
    }
}

void Workers::continueFrom(const Workers &other)
{
    m_states = other.m_states;
    m_processes.resize(m_states.size());
    m_hasLostPower = other.m_hasLostPower;
    m_skipsPromisedIds = other.m_skipsPromisedIds;
    m_turn = other.m_turn;
    m_relayRounds = other.m_relayRounds;
    m_failedRelayRounds = other.m_failedRelayRounds;
}

void Workers::killHung(int timeoutMs)
{
    for (const int i : alive()) {
        if (state(i).isStarting() || state(i).phase == WorkerPhase::Running) {
            recordError(i, {ErrorCode::WorkerSilent, QString::number(timeoutMs / 1000), {}});
            process(i).kill();
        }
    }
}

void Workers::leaveFile()
{
    for (const int i : alive()) {
        WorkerState &worker = state(i);
        if (worker.phase == WorkerPhase::Blocked) {
            resume(i, GiveUp{});
        } else if (worker.phase == WorkerPhase::AtStep && worker.op >= 0) {
            resume(i, Go{worker.step + 1, {}});
        } else if (worker.phase == WorkerPhase::AtStep) {
            worker.phase = WorkerPhase::Closing;
            process(i).send(GiveUp{});
            process(i).send(Close{});
        }
    }
}

void Workers::markLocksReleased(int by)
{
    for (const int i : alive()) {
        if (i != by && state(i).phase == WorkerPhase::Blocked)
            state(i).isLockReleased = true;
    }
}

void Workers::onMessage(int index, const Message &message)
{
    WorkerState &worker = state(index);
    if (worker.isGone())
        return;
    Q_EMIT heartbeat();
    const auto *answer = std::get_if<Answer>(&message);
    if (const auto *trouble = std::get_if<Trouble>(&message)) {
        onTrouble(index, trouble->error);
    } else if (const auto *opened = std::get_if<Opened>(&message)) {
        worker.phase = WorkerPhase::Running;
        worker.hasUnreadFile = opened->isLocked;
    } else if (worker.phase == WorkerPhase::Closing) {
        if (!std::holds_alternative<Closed>(message))
            return;
        worker.phase = WorkerPhase::Idle;
        worker.attempt.reset();
        worker.hasOpenedFile = false;
    } else if (!worker.attempt) {
        return; // The reply to an earlier run's Close.
    } else if (const auto *at = std::get_if<At>(&message)) {
        onAt(index, *at);
    } else if (std::holds_alternative<Blocked>(message)) {
        onBlocked(index);
    } else if (const auto *done = std::get_if<StepDone>(&message)) {
        return onStepDone(index, *done); // Another message always follows.
    } else if (const auto *call = std::get_if<Call>(&message)) {
        onCall(index, *call);
    } else if (answer && worker.isRelay) {
        onRelayRoundDone(index, answer->reply);
    } else if (answer && answer->goesOn) {
        onAnswer(index, *answer);
    } else if (answer || std::holds_alternative<Finished>(message)) {
        onRequestDone(index, answer);
    }
    Q_EMIT changed();
}

/// The worker cannot reply, so its client will time out.
void Workers::onTrouble(int index, Error error)
{
    WorkerState &worker = state(index);
    if (error.subject.isEmpty())
        error.subject = QString::number(process(index).pid());
    if (worker.attempt && m_watcher.isStillThere()) // A missing file ends the run with its own error.
        recordError(index, error);
    if (worker.isRelay)
        ++m_failedRelayRounds;
    worker.attempt.reset();
    worker.hasOpenedFile = worker.phase != WorkerPhase::Opening;
    worker.phase = WorkerPhase::Idle;
}

void Workers::onAt(int index, const At &at)
{
    WorkerState &worker = state(index);
    if (worker.step < 0) {
        Event received = eventOf(EventKind::RequestReceived, index);
        if (!worker.isRelay)
            received.request = worker.attempt->request;
        m_log.record(received);
    }
    worker.step = at.step;
    worker.op = at.op;
    if (at.op < 0)
        worker.lockDeadline = -1;
    worker.phase = at.step < worker.until && at.op < 0 ? WorkerPhase::Running : WorkerPhase::AtStep;
    Event reached = eventOf(at.file ? EventKind::FileOpReached : EventKind::StepReached, index);
    if (at.file) {
        reached.ops = {*at.file};
        StepDone soFar;
        soFar.ops = m_watcher.traced(at.done, std::exchange(worker.opsTraced, at.done.size()));
        reached.facts = soFar;
        reached.files = DiskFiles::of(m_watcher.path());
    }
    m_log.record(reached);
    m_pool.replenishSoon();
}

void Workers::onBlocked(int index)
{
    WorkerState &worker = state(index);
    const int lockWaitMs = m_log.experiment().file.lockWaitMs;
    worker.phase = WorkerPhase::Blocked;
    if (worker.lockDeadline < 0) { // Only the first try of a step is an event.
        worker.lockDeadline = m_log.clock().now() + lockWaitMs;
        m_decisions.setLastFootprint(
            {Footprint::Lock | Footprint::Readers | Footprint::Waits | Footprint::Clock, Footprint::Waits});
        m_log.record(eventOf(EventKind::StepBlocked, index));
    }
    if (lockWaitMs == 0)
        stopWaitingForLock(index);
    else if (!isOtherInTransaction(index) && waitsForOtherProgram())
        Q_EMIT blockedByOtherProgram();
}

void Workers::onStepDone(int index, const StepDone &done)
{
    WorkerState &worker = state(index);
    const Experiment &experiment = m_log.experiment();
    worker.phase = WorkerPhase::Running;
    worker.op = -1;
    m_log.clock().countStep();
    if (m_decisions.isEnabled()) {
        m_decisions.setLastFootprint(footprints().ofStep(worker, done));
        StepDone result = done;
        result.ops.clear();
        if (worker.isRelay) // It marks the message whether or not the service has seen it before.
            result.called.reset();
        worker.history += encode(result);
    }
    worker.hasUnreadFile = worker.hasUnreadFile && !usesFile(worker.steps(experiment)[done.step]);
    if (done.found && !done.foundResult && !m_log.latest().records().isEmpty())
        worker.seenStoredAt = m_log.latest().records().constFirst().row.storedAt;
    if (worker.steps(experiment)[done.step] == Step::Remember)
        worker.newestKeySeconds = m_log.clock().seconds();
    if (done.record && !done.recordResult)
        worker.seenStoredAt = worker.startSeconds;
    const TxnState before = std::exchange(worker.txn, done.txn);
    if (worker.txn == TxnState::None)
        worker.isStale = false;
    if (worker.txn < before || worker.lockDeadline >= 0)
        markLocksReleased(index);
    if (done.error.isEmpty() && !done.inTransaction && (before == TxnState::Write || done.job || done.record)) {
        for (const int other : alive())
            state(other).isStale = state(other).isStale || (other != index && state(other).txn != TxnState::None);
    }
    Origin origin = originOf(index);
    if (done.job)
        origin.item = worker.design(experiment).itemOf(done.step);
    m_watcher.note(done, origin);
    Event event = eventOf(EventKind::StepDone, index);
    event.step = done.step;
    event.facts = done;
    event.facts->ops = m_watcher.traced(done.ops, std::exchange(worker.opsTraced, 0));
    // While the worker is still running, the files would show the effects of later steps.
    const bool waits = done.step + 1 >= worker.until || !done.error.isEmpty();
    if (waits)
        event.files = DiskFiles::of(m_watcher.path());
    if (waits && !done.inTransaction)
        recordWithRows(event);
    else
        m_log.record(event);
}

void Workers::onCall(int index, const Call &call)
{
    state(index).phase = WorkerPhase::Calling;
    Event sent = eventOf(EventKind::CallSent, index);
    sent.step = call.step;
    sent.call = call;
    m_log.record(sent);
    // A relayed message belongs to the attempt that inserted it into the outbox.
    const Origin origin = state(index).isRelay ? m_watcher.originOfMessage(call.number.toLongLong()) : originOf(index);
    const QString payload = call.kind == Call::Kind::Charge ? state(index).attempt->request.payload : QString();
    m_services.order({Serve{.call = call, .payload = payload}, index, origin});
}

void Workers::onServed(const ServiceDispatcher::Order &order, const CallAnswer &answer)
{
    const auto *serve = std::get_if<Serve>(&order.command);
    const EventKind kind = serve ? EventKind::CallAnswered : EventKind::Refunded;
    Event answered = order.caller >= 0 ? eventOf(kind, order.caller) : m_log.event(kind);
    if (serve) {
        answered.step = serve->call.step;
        answered.call = serve->call;
    }
    answered.callAnswer = answer;
    answered.outside = m_services.look(order.origin);
    m_log.record(answered);
    if (order.caller >= 0 && state(order.caller).phase == WorkerPhase::Calling) // It may have been killed meanwhile.
        resume(order.caller, answer);
}

void Workers::onAnswer(int index, const Answer &answer)
{
    WorkerState &worker = state(index);
    const Experiment &experiment = m_log.experiment();
    NetworkMessage message{*worker.attempt, m_log.clock().now(), eventOf(EventKind::Replied, index)};
    message.senderDies = worker.dies && !experiment.messages; // A message in flight may arrive long after the kill.
    message.reply->request = worker.attempt->request;
    message.reply->reply = answer.reply;
    const bool diesFirst = !answer.goesOn && worker.step == worker.killStep() && worker.killOp(experiment) < 0;
    if (!worker.dies && !answer.goesOn)
        worker.attempt.reset();
    worker.phase = answer.goesOn ? WorkerPhase::Running : WorkerPhase::Idle;
    Q_EMIT replied(message, diesFirst);
}

/// answer is null if the worker has replied at an earlier step.
void Workers::onRequestDone(int index, const Answer *answer)
{
    WorkerState &worker = state(index);
    const Experiment &experiment = m_log.experiment();
    const QList<Step> &steps = worker.steps(experiment);
    worker.step = int(steps.size());
    const bool missed = worker.dies && (worker.step != worker.killStep() || worker.killOp(experiment) >= 0);
    if (!steps.contains(Step::Remember)) // Otherwise the worker's memory affects later requests.
        worker.history.clear();
    if (answer) {
        onAnswer(index, *answer);
    } else {
        m_log.record(eventOf(EventKind::WorkFinished, index));
        worker.phase = WorkerPhase::Idle;
        if (!worker.dies)
            worker.attempt.reset();
    }
    if (missed) {
        m_log.record(eventOf(EventKind::KillPointMissed, index));
        worker.dies = false;
        Q_EMIT killPointMissed(std::exchange(worker.attempt, std::nullopt)->client);
    }
    assignQueued();
}

void Workers::onRelayRoundDone(int index, const Reply &reply)
{
    WorkerState &worker = state(index);
    m_failedRelayRounds = reply.acknowledges() ? 0 : m_failedRelayRounds + 1;
    worker.step = int(worker.steps(m_log.experiment()).size());
    worker.phase = WorkerPhase::Idle;
    if (worker.step == worker.killStep())
        return; // It keeps its round, so that atKillPoint() finds it.
    if (worker.dies)
        m_log.record(eventOf(EventKind::KillPointMissed, index));
    worker.dies = false;
    worker.attempt.reset();
    worker.history.clear();
}

void Workers::onEnded(int index, int signal)
{
    WorkerState &worker = state(index);
    const bool wasKilled = worker.phase == WorkerPhase::Dying;
    const bool hadWriteLock = worker.txn == TxnState::Write || worker.op >= 0;
    Q_EMIT heartbeat();
    m_processes[std::size_t(index)]->disconnect(this);
    if (wasKilled)
        m_decisions.setLastFootprint(footprints().ofKill(worker));
    if (!m_pendingCut && (worker.phase == WorkerPhase::Running || worker.lockDeadline >= 0)) {
        if (const auto traced = m_watcher.traceUnreportedWrites(); !traced)
            m_log.recordError(traced.error());
    }
    markDead(index);
    markLocksReleased(index);
    // In traffic, a kill from a terminal counts like one from the window.
    worker.isKilledByUser = wasKilled ? worker.isKilledByUser : signal != 0 && m_log.experiment().isTraffic();
    const bool isKill = wasKilled || worker.isKilledByUser;
    Event ended = m_pendingCut.value_or(eventOf(isKill ? EventKind::Killed : EventKind::WorkerEnded, index));
    ended.signal = signal;
    ended.byHand = worker.isKilledByUser;
    m_wasRelayKilled = m_wasRelayKilled || (worker.isRelay && isKill);
    if (worker.isRelay && !isKill)
        ++m_failedRelayRounds; // A relay that always crashes must not be restarted forever.
    if (worker.attempt && !worker.isRelay && (!m_pendingCut || hadWriteLock))
        m_watcher.expect(worker.attempt->request.payload, worker.design(m_log.experiment()), originOf(index));
    const std::optional<Attempt> attempt = std::exchange(worker.attempt, std::nullopt);
    if (m_pendingCut) {
        m_pendingCut = ended;
        if (m_alive.isEmpty())
            finishPowerCut();
        return;
    }
    recordCrash(ended);
    recordWithRows(m_log.event(EventKind::FileRead));
    Q_EMIT died(attempt);
    assignQueued();
    Q_EMIT changed();
}

void Workers::markDead(int index)
{
    constexpr int kept = 16; // The most recent ones may be inside one of their signals.
    WorkerState &worker = state(index);
    worker.phase = WorkerPhase::Dead;
    worker.txn = TxnState::None;
    worker.pid = process(index).pid();
    m_alive.removeOne(index);
    m_recentlyDead << index;
    if (m_recentlyDead.size() > kept + m_log.experiment().workers + m_log.experiment().relays)
        m_processes[std::size_t(m_recentlyDead.takeFirst())].reset();
}

void Workers::recordCrash(const Event &crash)
{
    m_log.record(crash);
    // Record the files before reading the database, because reading rolls back a hot journal.
    Event files = m_log.event(EventKind::FilesSeen);
    files.files = DiskFiles::of(m_watcher.path());
    m_log.record(files);
}

void Workers::onFailed(int index, const Error &error)
{
    if (error.code == ErrorCode::Protocol) // The process is being killed, and onEnded() follows.
        return recordError(index, error);
    process(index).disconnect(this);
    markDead(index);
    state(index).attempt.reset();
    Q_EMIT failed(error);
}

void Workers::recordWithRows(Event event)
{
    // Rolling back a killed worker's hot journal needs the exclusive lock, which one of our own readers can block.
    const bool hasReader = isAnyAlive([](const WorkerState &worker) { return worker.txn == TxnState::Read; });
    const bool isPausedInWrite = isAnyAlive([](const WorkerState &worker) { return worker.op >= 0; });
    const auto read = m_watcher.look(event, isAnyBlocked() || isPausedInWrite || (hasReader && m_log.latest().kill()));
    m_log.record(event);
    if (!read && m_watcher.isStillThere()) // A missing file ends the run with its own error.
        m_log.recordError(read.error());
}

Event Workers::eventOf(EventKind kind, int index) const
{
    const WorkerState &worker = (*this)[index];
    Event event = m_log.event(kind);
    event.relay = worker.isRelay;
    event.worker = index;
    event.pid = worker.phase == WorkerPhase::Dead ? worker.pid : process(index).pid();
    event.step = worker.step;
    event.op = worker.op;
    if (worker.attempt) {
        event.client = worker.attempt->client;
        event.tryNo = worker.attempt->number;
    }
    return event;
}

void Workers::recordError(int index, const Error &error)
{
    Event failure = eventOf(EventKind::Failed, index);
    failure.error = error;
    m_log.record(failure);
}

Origin Workers::originOf(int index) const
{
    const Attempt &attempt = *(*this)[index].attempt;
    const QList<WorkerStatus> &seen = m_log.latest().workers();
    const std::optional<bool> found = index < seen.size() ? seen[index].found : std::nullopt;
    return {index, process(index).pid(), attempt.client, attempt.number, attempt.request.scope, attempt.request.rid, found};
}

} // namespace retrylab
