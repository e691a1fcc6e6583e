#include "simulation/engine/run.h"

#include "model/history/reconciliation.h"
#include "simulation/engine/invariants.h"
#include "simulation/engine/machineproblem.h"
#include "simulation/engine/powercutsimulator.h"
#include "simulation/engine/statekey.h"

#include <algorithm>
#include <utility>

namespace retrylab {

int Run::paceDivisor(const Experiment &experiment)
{
    return experiment.isTraffic() ? std::max(3, experiment.clients / 4) : std::max(1, experiment.clients / 10);
}

Run::Run(const Experiment &experiment, const QString &file, WorkerPool &pool, const RunOptions &options)
    : m_pool(pool), m_log(experiment,
                          [this, isUnattended = options.isUnattended](const Event &event) {
                              if (!m_problem && m_log.experiment().clients > 0) // Otherwise the file is only shown.
                                  m_problem = machineProblemIn(event, m_log.latest(), isUnattended);
                              m_traffic.observe(event, m_log.latest());
                              Q_EMIT happened(event);
                          }),
      m_watcher(m_log.experiment(), file, m_log.clock(), options),
      m_services(m_log.experiment(), outsidePathOf(file), pool, m_log.clock(), options.skipsSyncs), m_clients(m_log),
      m_network(m_log), m_workers(m_log, m_decisions, m_watcher, m_services, pool),
      m_scheduler(m_log, m_clients, m_network, m_workers, [this] { advance(); }), m_traffic(options.staysSavable),
      m_watchdog([this] {
          m_workers.killHung(m_watchdog.timeoutMs());
          m_services.killIfBusy();
      })
{
    const auto record = [this](const Event &event) { m_log.record(event); };
    const auto heartbeat = [this] { m_watchdog.heartbeat(); };
    connect(&m_watcher, &FileWatcher::changed, this, record);
    connect(&m_watcher, &FileWatcher::lost, this, [this](const Error &error) {
        m_hasFailed = true;
        m_log.recordError(error);
    });
    connect(&m_services, &ServiceDispatcher::happened, this, record);
    connect(&m_services, &ServiceDispatcher::heartbeat, this, heartbeat);
    connect(&m_services, &ServiceDispatcher::changed, this, &Run::advance);
    connect(&m_services, &ServiceDispatcher::failed, this, &Run::fail);
    connect(&m_workers, &Workers::heartbeat, this, heartbeat);
    connect(&m_workers, &Workers::changed, this, &Run::advance);
    connect(&m_workers, &Workers::failed, this, &Run::fail);
    connect(&m_workers, &Workers::replied, this, &Run::onReplied);
    connect(&m_workers, &Workers::died, this, &Run::onDied);
    connect(&m_workers, &Workers::powerLost, this, &Run::onPowerLost);
    connect(&m_workers, &Workers::killPointMissed, this, [this](int client) { m_clients.startNextRequest(client); });
    connect(&m_workers, &Workers::blockedByOtherProgram, this, [this] {
        m_eventsBeforeTransition = -1;
        if (m_pace == Unlimited)
            m_scheduler.startPolling();
    });
    m_paceTimer.setSingleShot(true);
    m_paceTimer.setTimerType(Qt::PreciseTimer);
    m_paceTimer.callOnTimeout(this, &Run::advance);
    if (options.continues)
        continueFrom(*options.continues->run, options.continues->restart);
}

Run::~Run() = default;

void Run::continueFrom(const Run &other, const Restart &restart)
{
    m_log.continueFrom(other.m_log);
    m_watcher.continueFrom(other.m_watcher);
    m_clients.continueFrom(other.m_clients);
    m_network.continueFrom(other.m_network);
    m_workers.continueFrom(other.m_workers);
    m_scheduler.continueFrom(other.m_scheduler);
    if (const auto copied = m_services.continueFrom(other.m_services); !copied)
        m_copyError = copied.error();
    m_followUpsDone = other.m_followUpsDone;
    m_restart = restart;
}

void Run::start()
{
    if (m_restart)
        return m_copyError ? fail(*m_copyError) : resume();
    const Experiment &experiment = m_log.experiment();
    m_log.clock().start();
    if (const QString problem = experiment.problem(); !problem.isEmpty())
        return fail({ErrorCode::BadArgument, problem, {}});
    Event started;
    if (const auto opened = m_watcher.open(started); !opened)
        return fail(opened.error());
    const auto outside = m_services.open(m_log.latest().reachesOutside());
    if (outside)
        started.outside = m_services.look({});
    m_isSettled = false;
    m_log.record(started);
    if (!outside && experiment.clients > 0)
        return fail(outside.error());
    if (!outside) // The lab file can still be shown.
        m_log.recordError(outside.error());
    m_clients.start();
    advance();
}

void Run::setPace(int ms)
{
    m_pace = ms;
    m_paceTimer.stop();
    if (ms == Paused)
        m_isAtTarget = {};
    advance();
}

void Run::playUntil(int pace, PausePredicate isThere)
{
    m_isAtTarget = std::move(isThere);
    setPace(pace);
}

void Run::step()
{
    m_isStepRequested = true;
    advance();
}

void Run::step(const Choice &choice)
{
    if (m_isSettled && choices().contains(choice)) { // A delayed message.
        (void)takeProblem();
        m_isSettled = false;
        m_watcher.stopWatching();
    }
    m_scheduler.setUserChoice(choice);
    step();
}

QList<Choice> Run::choices() const
{
    if (m_hasFailed || isBusy() || m_restart)
        return {};
    if (m_isSettled)
        return m_network.choices(Choice::Kind::Arrival, true) + m_network.choices(Choice::Kind::Loss, true);
    return m_scheduler.choices();
}

void Run::keepDecisions(DecisionLog::Predicate stopAt, KillHistory killHistory)
{
    m_decisions.enable(m_log.experiment().schedule.size(), std::move(stopAt), killHistory);
    m_network.omitRedundantChoices();
    m_scheduler.useScheduleNotation();
}

std::pair<QByteArray, SymmetryPermutation> Run::currentState() const
{
    return stateKey({m_log, m_clients, m_network, m_workers, m_services, m_scheduler}, m_decisions.killHistory());
}

void Run::killWorkers()
{
    if (mayCutPower()) { // It waits for the current step, whose writes are not known yet.
        m_isCutRequested = !m_isSettled;
        return advance();
    }
    for (int i = 0; i < m_workers.count(); ++i) {
        if (m_workers[i].attempt)
            m_workers.kill(i, true);
    }
}

void Run::killWorker(int worker)
{
    if (m_log.experiment().isTraffic())
        intervene({TrafficControl::Action::Kind::Kill, true, worker});
    else if (mayCutPower())
        killWorkers();
    else if (m_workers.alive().contains(worker) && m_workers[worker].attempt)
        m_workers.kill(worker, true);
}

void Run::intervene(const TrafficControl::Action &action)
{
    const bool canAct = !m_isSettled || (action.kind == TrafficControl::Action::Kind::CutPower && !m_workers.hasLostPower());
    if (m_hasFailed || !m_log.experiment().isTraffic() || !canAct)
        return;
    m_traffic.request(action);
    resume();
}

void Run::perform(const TrafficControl::Action &action)
{
    using Kind = TrafficControl::Action::Kind;
    if (action.kind == Kind::Kill) {
        if (m_workers.alive().contains(action.worker))
            m_workers.kill(action.worker, true);
    } else if (action.kind == Kind::Stop) {
        if (!m_clients.canStartRequest())
            return;
        m_clients.stopTraffic();
        Event stopped = m_log.event(EventKind::TrafficStopped);
        stopped.byHand = action.byUser;
        m_log.record(stopped);
    } else if (m_log.latest().interfered()) {
        m_log.recordError({ErrorCode::BadArgument,
                           tr("The power cut cannot be simulated, because another program has written to the lab file."),
                           {}});
    } else if (!m_workers.hasLostPower() && m_workers.count() > 0) {
        m_workers.cutPower(m_workers.alive().value(0, m_workers.count() - 1), action.byUser);
    }
}

/// A worker has tried a lock again and is still blocked. Traffic never pauses there, because no event would tell a replay.
bool Run::wasTransitionSilent() const
{
    return m_log.experiment().isTraffic() && timeline().events().size() == m_eventsBeforeTransition;
}

void Run::askAgain(const Request &request)
{
    if (m_hasFailed || m_clients.count() == 0 || m_log.experiment().isTraffic())
        return;
    m_clients.retryAll(request);
    resume();
}

void Run::deleteRecords()
{
    if (m_isSettled || !m_log.experiment().isTraffic())
        return deleteRecordsNow();
    m_isDeletionRequested = true;
    advance();
}

void Run::deleteRecordsNow()
{
    if (nextFollowUp() == FollowUp::DeleteRecords) // Whoever deletes them, the script need not do it again.
        ++m_followUpsDone;
    if (m_hasFailed || !m_watcher.observer() || m_isSimulating || m_restart)
        return;
    const auto deleted = m_watcher.deleteRecords();
    if (!deleted)
        return m_log.recordError(deleted.error());
    m_services.clearCache();
    Event event = m_log.event(EventKind::RecordsDeleted);
    event.ops = *deleted;
    event.outside = m_services.look({});
    m_workers.recordWithRows(event);
}

void Run::moveClock(qint64 seconds)
{
    m_log.clock().move(seconds);
    Event moved = m_log.event(EventKind::ClockMoved);
    moved.ms = seconds * 1000;
    m_log.record(moved);
}

void Run::reconcile()
{
    using namespace protocol;
    if (!m_isSettled || m_hasFailed)
        return;
    const QList<Difference> differences = reconciliationOf(m_log.latest());
    for (const Difference &difference : differences) {
        const Request &request = difference.request;
        const Origin origin{-1, 0, -1, 0, request.scope, request.rid};
        if (difference.charge)
            m_services.order({Refund{difference.charge->id}, -1, origin});
        else // With an idempotency key, in case the charge was made after all.
            m_services.order(
                {Serve{.call = {0, Call::Kind::Charge, request.reference(), {}, request.reference()}, .payload = request.payload},
                 -1, origin});
    }
    if (!differences.isEmpty())
        resume();
}

void Run::hold(const QList<qint64> &jobs, const QList<qint64> &records)
{
    if (Observer *observer = m_watcher.observer())
        observer->hold(jobs, records);
}

void Run::holdBack(const Choice &arrival)
{
    m_network.delay(arrival);
    advance();
}

bool Run::isBusy() const
{
    return m_isSimulating || m_services.isBusy() || m_workers.isAnyAlive(&WorkerState::isBusy);
}

void Run::resume()
{
    if (m_isSettled) // What failed while the run was at rest has been reported, and has changed nothing.
        (void)takeProblem();
    m_isSettled = false;
    m_watcher.stopWatching();
    advance();
}

void Run::advance()
{
    m_log.clock().setCountsRealTime(false);
    runTransitions();
    m_log.clock().setCountsRealTime(!m_isSettled && m_pace != Paused && m_workers.waitsForOtherProgram());
    m_watchdog.setEnabled(!m_isSettled && isBusy());
    offerChoices();
    if (m_pace == Paused && !isBusy())
        Q_EMIT rested();
}

/// The main loop. Returns when it has to wait for a process, a timer or the user.
void Run::runTransitions()
{
    while (!m_isSettled && !isBusy()) {
        if (const auto there = m_watcher.isStillThere(); !there) {
            // The file was removed or replaced. A killed worker's journal would be applied to the new file, so end cleanly.
            m_workers.leaveFile();
            if (isBusy())
                return;
            m_watcher.leave();
            return fail(there.error());
        }
        if (const auto problem = takeProblem())
            return abort(*problem);
        if (std::exchange(m_isCutRequested, false) && mayCutPower()) {
            const auto &states = m_workers.states();
            const auto busy = std::ranges::find_if(states, [](const WorkerState &worker) { return worker.attempt.has_value(); });
            if (busy != states.end())
                return kill(int(busy - states.begin()), true);
        }
        const bool isContinuation = wasTransitionSilent(), isWaitingForPace = m_paceTimer.isActive() && !isContinuation;
        if (isWaitingForPace && !m_traffic.hasAction() && !m_isDeletionRequested)
            return;
        const bool isForced = m_restart || m_scheduler.isNextForced();
        if (!isForced)
            m_workers.wakeRelay();
        if (isBusy())
            return;
        if (m_traffic.hasAction() && !isContinuation) {
            perform(m_traffic.takeAction());
            continue;
        }
        if (m_isDeletionRequested && !isContinuation && !m_restart && !m_workers.blocksWriters()) {
            m_isDeletionRequested = false;
            deleteRecordsNow();
            continue;
        }
        m_eventsBeforeTransition = -1;
        assertInvariants({m_log, m_clients, m_network, m_workers, m_services, m_scheduler});
        const QList<Choice> among = choices();
        const bool byUser = m_scheduler.hasUserChoice();
        const bool hasWork = isForced || byUser || m_scheduler.hasWork(among);
        if (const auto followUp = nextFollowUp(); !hasWork && followUp != FollowUp::DeleteRecords) {
            if (m_traffic.hasAction())
                continue;
            if (!followUp)
                return settle();
            startRetries(*followUp);
            continue;
        }
        if (!isContinuation && m_isAtTarget && m_isAtTarget(timeline())) {
            m_isAtTarget = {};
            m_pace = Paused;
            Q_EMIT targetReached();
        }
        if (!isContinuation && !std::exchange(m_isStepRequested, false) && m_pace == Paused && !m_isDeletionRequested)
            return;
        const qsizetype eventsBefore = timeline().events().size();
        if (!hasWork) {
            deleteRecordsNow();
        } else if (isForced) {
            m_scheduler.setUserChoice(std::nullopt);
            executeForced();
        } else {
            const auto chosen = m_scheduler.choose(among);
            if (!chosen)
                continue;
            if (m_scheduler.mustWaitForPoll(*chosen))
                return;
            if (chosen->whole() != m_scheduler.defaultChoice(among))
                m_log.markDeviation(chosen->kind);
            if (m_decisions.isEnabled()) {
                const auto [state, permutation] = currentState();
                m_decisions.append(
                    {among, m_scheduler.freeChoices(among), *chosen, state, permutation, timeline().events().size()});
            }
            if (m_decisions.isCutShort()) {
                m_isSettled = true;
                Q_EMIT settled();
                return;
            }
            if (chosen->isOfClient() || chosen->kind == Choice::Kind::Lock) {
                m_decisions.setLastFootprint(m_workers.footprints().ofMessageOrTimer(*chosen));
                m_log.advanceTo(m_scheduler.deadlineOf(*chosen));
            }
            execute(*chosen, byUser);
        }
        m_eventsBeforeTransition = eventsBefore;
        if (m_pace > 0)
            m_paceTimer.start(m_pace / paceDivisor(m_log.experiment()));
    }
}

std::optional<FollowUp> Run::nextFollowUp() const
{
    const QList<FollowUp> &followUps = m_log.experiment().script.followUps;
    return m_followUpsDone < followUps.size() ? std::optional(followUps[m_followUpsDone]) : std::nullopt;
}

void Run::startRetries(FollowUp followUp)
{
    if (followUp == FollowUp::RetryAlone) {
        m_decisions.close();
        if (verdictTone(m_log.latest().verdict()) == VerdictTone::Bad || !m_clients.resumeNext())
            ++m_followUpsDone;
        return;
    }
    Request request = m_log.experiment().request;
    if (followUp == FollowUp::RetryWithOtherPayload)
        request.payload = request.payload == u"different" ? QStringLiteral("other") : QStringLiteral("different");
    ++m_followUpsDone;
    m_clients.retryAll(request);
}

void Run::executeForced()
{
    if (m_restart)
        return restart();
    if (const int worker = m_workers.atKillPoint(); worker >= 0)
        return kill(worker, false);
    if (const int client = m_clients.due(); client >= 0)
        return send(client);
    if (const qsizetype reply = m_scheduler.implicitArrival(); reply >= 0)
        return deliver(m_network.takeAt(reply));
    const int client = m_scheduler.implicitTimeout();
    m_log.advanceTo(m_scheduler.timeOfImplicitTimeout(client));
    timeOut(client);
}

void Run::execute(const Choice &choice, bool byUser)
{
    switch (choice.kind) {
    case Choice::Kind::Step: return m_workers.step(choice, stride());
    case Choice::Kind::Kill: return kill(choice.index, byUser);
    case Choice::Kind::Lock: return m_workers.stopWaitingForLock(choice.index);
    case Choice::Kind::Client:
        return m_clients[choice.index].phase == ClientState::Phase::BackingOff ? send(choice.index) : timeOut(choice.index);
    case Choice::Kind::Arrival:
    case Choice::Kind::Loss:
    case Choice::Kind::Copy:
        if (const auto message = m_network.apply(choice))
            deliver(*message);
    }
}

Workers::Stride Run::stride() const
{
    if (m_log.experiment().isTraffic()) // The interleaving must not depend on the pace.
        return Workers::Stride::Step;
    if (m_pace != Unlimited)
        return m_stepsInto ? Workers::Stride::FileOperation : Workers::Stride::Step;
    const bool isEachStepChosen = m_decisions.isEnabled() || m_scheduler.isDirected();
    return isEachStepChosen ? Workers::Stride::Step : Workers::Stride::UntilVisible;
}

void Run::offerChoices()
{
    if (m_pace == Paused && isBusy()) // A step ends before the user could choose again, so avoid flicker.
        return;
    const QList<Choice> current = m_pace == Paused || m_isSettled ? choices() : QList<Choice>();
    if (std::exchange(m_offered, current) != current)
        Q_EMIT choicesChanged(current);
}

void Run::send(int client)
{
    purgeExpiredRecords();
    NetworkMessage message; // GCC 14 wrongly reports the empty reply of an aggregate temporary as uninitialised.
    message.attempt = m_clients.send(client);
    const int delayMs = message.attempt.isVeryFirst() ? m_log.experiment().firstTryDelayMs : 0;
    message.arrival = m_log.clock().now() + delayMs;
    if (delayMs > 0 || m_log.experiment().messages)
        m_network.send(message);
    else
        deliver(message);
}

void Run::timeOut(int client)
{
    m_clients.timeOut(client);
    raiseQuestion();
}

void Run::deliver(const NetworkMessage &message)
{
    if (message.reply)
        return m_clients.receive(message.attempt, m_network.eventOf(EventKind::Replied, message), message.senderDies);
    m_workers.enqueue(message.attempt);
    if (m_log.experiment().messages && !m_workers.queue().isEmpty())
        m_log.record(m_network.eventOf(EventKind::RequestQueued, message));
}

void Run::onReplied(NetworkMessage reply, bool diesFirst)
{
    const Experiment &experiment = m_log.experiment();
    const Attempt &attempt = reply.attempt;
    const bool willRetry = !m_clients.isLate(attempt) && m_clients[attempt.client].attemptsLeft > 0;
    const bool isLostWithWorker = diesFirst && experiment.fault.killLosesReply && willRetry;
    reply.reply->lost = isLostWithWorker || experiment.losesReplyTo(attempt.serial, attempt.number);
    if (experiment.messages && !reply.reply->lost)
        m_network.send(reply);
    else
        deliver(reply);
}

void Run::onDied(const std::optional<Attempt> &attempt)
{
    const bool hadReplied = attempt && attempt->client >= 0 && m_clients[attempt->client].phase == ClientState::Phase::Done &&
                            m_clients[attempt->client].requestIndex == attempt->requestIndex;
    raiseQuestion();
    if (hadReplied)
        m_clients.startNextRequest(attempt->client);
}

void Run::raiseQuestion()
{
    if (m_pausesAfterCrash && m_pace != Unlimited && m_pausesAfterCrash(timeline())) {
        setPace(Paused);
        if (!m_isSettled) // The relay's crash can be the last event, and then there is nothing to predict.
            Q_EMIT questionRaised();
    }
}

void Run::kill(int worker, bool byUser)
{
    if (mayCutPower())
        m_workers.cutPower(worker, byUser);
    else
        m_workers.kill(worker, byUser);
}

void Run::onPowerLost()
{
    m_isSimulating = true;
    m_clients.stopTraffic();
    advance();
    raiseQuestion();
    m_simulator = std::make_unique<PowerCutSimulator>(*this, m_watcher.cutFolder(), m_pool,
                                                      [this](const Result<Restart> &restart) {
                                                          m_isSimulating = false;
                                                          if (!restart)
                                                              return fail(restart.error());
                                                          m_restart = *restart;
                                                          advance();
                                                      });
    if (const auto &trace = m_watcher.trace())
        m_simulator->start(TraceBuilder(*trace)); // A copy, because the restart discards the trace.
}

void Run::restart()
{
    const Restart restart = std::exchange(m_restart, std::nullopt).value_or(Restart());
    Event read = m_log.event(EventKind::FileRead);
    read.cut = restart.report;
    read.intact = restart.report.effect() != CutEffect::Corrupt;
    const auto restarted = m_watcher.restart(restart.files, timeline(), read);
    if (const auto problem = takeProblem())
        return abort(*problem);
    if (!restarted)
        return fail(restarted.error());
    m_log.record(read);
    if (!read.intact) { // No server would start on this file.
        m_hasFailed = m_isSettled = true;
        dismissProcesses();
        Event ended = m_log.event(EventKind::RunEnded);
        ended.intact = false;
        m_log.record(ended);
        return Q_EMIT settled();
    }
    for (int client = 0; client < m_clients.count(); ++client)
        m_clients.startNextRequest(client);
}

/// A real server purges periodically. Here it happens just before each request, when it matters.
void Run::purgeExpiredRecords()
{
    const auto &keep = m_log.experiment().keepSeconds;
    const qint64 upTo = m_log.clock().seconds() - keep.value_or(0);
    const auto isExpired = [upTo](const Moment::Record &record) { return record.row.storedAt <= upTo; };
    if (!keep)
        return;
    m_workers.expireMemory(upTo);
    Event purged = m_log.event(EventKind::RecordsPurged);
    if (!m_log.latest().numbers().isEmpty() && m_services.expireCache(upTo))
        purged.outside = m_services.look({});
    if (std::ranges::any_of(m_log.latest().records(), isExpired)) {
        const auto deleted = m_watcher.deleteRecords(upTo);
        if (deleted) {
            purged.ops = *deleted;
            return m_workers.recordWithRows(purged);
        }
        if (deleted.error().code != ErrorCode::Locked)
            m_log.recordError(deleted.error());
    }
    if (purged.outside)
        m_log.record(purged);
}

std::optional<Error> Run::takeProblem()
{
    const std::optional<Error> ofEvent = std::exchange(m_problem, std::nullopt), ofFile = m_watcher.takeDiskError();
    return ofFile ? ofFile : ofEvent; // The first has the system's own cause.
}

/// Ends the run without RunEnded, so that it has no verdict. No worker may keep a lock meanwhile.
void Run::abort(const Error &problem)
{
    m_workers.dismissAll();
    m_services.dismiss();
    fail(problem);
}

void Run::fail(const Error &error)
{
    m_hasFailed = true;
    if (m_log.latest().error() != error)
        m_log.recordError(error);
    m_isSettled = true;
    m_paceTimer.stop();
    m_watcher.stopWatching();
    dismissProcesses();
    Q_EMIT settled();
}

/// Traffic cannot be retried, so it has no more use for them.
void Run::dismissProcesses()
{
    if (!m_log.experiment().isTraffic())
        return;
    m_workers.dismissAll();
    m_services.dismiss();
}

void Run::settle()
{
    dismissProcesses();
    m_isAtTarget = {};
    m_isSettled = true;
    Event ended = m_log.event(EventKind::RunEnded);
    const auto intact = m_watcher.observer()->file().isIntact();
    if (const auto problem = takeProblem())
        return abort(*problem);
    if (!intact && intact.error().isMachineProblem())
        return abort(intact.error());
    ended.intact = intact ? *intact : intact.error().code != ErrorCode::Corrupt && intact.error().code != ErrorCode::NotADatabase;
    if (!intact)
        m_log.recordError(intact.error());
    m_watcher.watch();
    m_log.record(ended);
    Q_EMIT settled();
}

} // namespace retrylab
