#pragma once

#include "simulation/engine/decisionlog.h"
#include "simulation/engine/filewatcher.h"
#include "simulation/engine/killpointdeck.h"
#include "simulation/engine/network.h"
#include "simulation/engine/servicedispatcher.h"

#include <QObject>

#include <algorithm>
#include <functional>
#include <map>
#include <memory>
#include <vector>

namespace retrylab {

/// The server side of a run: its worker and relay processes, and the queue of requests waiting for one.
/// Turns the worker protocol into events.
class Workers : public QObject
{
    Q_OBJECT
public:
    /// How far step() lets a worker run.
    enum class Stride {
        FileOperation,
        Step,
        UntilVisible, ///< If it is the only busy worker, until it commits or replies. This saves round trips.
    };

    /// All arguments must outlive this object.
    Workers(EventLog &log, DecisionLog &decisions, FileWatcher &watcher, ServiceDispatcher &services, WorkerPool &pool);
    /// Returns reusable processes to the pool and kills the rest.
    ~Workers() override;

    int count() const { return int(m_states.size()); }
    const WorkerState &operator[](int index) const { return m_states[std::size_t(index)]; }
    const std::vector<WorkerState> &states() const { return m_states; }
    /// The indices of those that are not dead, in order. Traffic leaves thousands of dead ones.
    QList<int> alive() const { return m_alive; }
    template<typename Predicate>
    bool isAnyAlive(Predicate matches) const
    {
        return std::ranges::any_of(m_alive, [&](int index) { return std::invoke(matches, (*this)[index]); });
    }
    const QList<Attempt> &queue() const { return m_queue; }
    bool hasRelayStarted() const { return m_relayRounds > 0; }
    int failedRelayRounds() const { return m_failedRelayRounds; }
    bool isAnyBlocked() const;
    /// Whether a request of this client is queued or being handled.
    bool involves(int client) const;
    /// The first worker that has reached its kill point, or -1.
    int atKillPoint() const;
    /// Whether another of our workers has a transaction.
    bool isOtherInTransaction(int index) const;
    /// Whether one of our workers holds a lock that would keep another connection from committing.
    bool blocksWriters() const;
    /// A worker is blocked by a lock that none of ours can hold.
    bool waitsForOtherProgram() const;
    /// Empties the memory of each worker whose newest key was stored by this time.
    void expireMemory(qint64 storedUpTo);
    FootprintContext footprints() const { return {m_log.experiment(), !m_queue.isEmpty(), isAnyBlocked()}; }

    void enqueue(const Attempt &attempt);
    /// Starts a relay round if the outbox has an unsent message. Gives up after as many failed rounds as a client has attempts.
    void wakeRelay();
    void step(const Choice &choice, Stride stride);
    void stopWaitingForLock(int index);
    void kill(int index, bool byUser);
    /// Kills every process and drops the queue. The event names this worker. No kill point applies afterwards.
    void cutPower(int index, bool byUser);
    bool hasLostPower() const { return m_hasLostPower; }
    /// Takes over the state of another run's workers, which must all be dead.
    void continueFrom(const Workers &other);
    /// Ends every process without an event.
    void dismissAll();
    void killHung(int timeoutMs);
    /// Makes every waiting worker roll back and close the file, or first complete the step that it is in.
    void leaveFile();
    /// Records the event with the rows that the file has now.
    void recordWithRows(Event event);

Q_SIGNALS:
    void heartbeat();
    /// The scheduler may have something new to do.
    void changed();
    /// diesFirst: the kill point follows immediately, so the reply may never leave the worker.
    void replied(const retrylab::NetworkMessage &reply, bool diesFirst);
    void killPointMissed(int client);
    /// Emitted after the file has been read again.
    void died(const std::optional<retrylab::Attempt> &attempt);
    /// Every process has ended after cutPower().
    void powerLost();
    void blockedByOtherProgram();
    /// No worker can be started.
    void failed(const retrylab::Error &error);

private:
    WorkerState &state(int index) { return m_states[std::size_t(index)]; }
    WorkerProcess &process(int index) const { return *m_processes[std::size_t(index)]; }
    void resume(int index, const protocol::Command &command);
    void assignQueued();
    int acquire(bool asRelay);
    void handOver(int index);
    int firstVisibleStep(const WorkerState &worker) const;
    void markLocksReleased(int by);

    void onMessage(int index, const protocol::Message &message);
    void onTrouble(int index, Error error);
    void onAt(int index, const protocol::At &at);
    void onBlocked(int index);
    void onStepDone(int index, const protocol::StepDone &done);
    void onCall(int index, const protocol::Call &call);
    void onServed(const ServiceDispatcher::Order &order, const protocol::CallAnswer &answer);
    void onAnswer(int index, const protocol::Answer &answer);
    void onRequestDone(int index, const protocol::Answer *answer);
    void onRelayRoundDone(int index, const Reply &reply);
    void onEnded(int index, int signal);
    void onFailed(int index, const Error &error);
    void markDead(int index);
    /// Records a crash and the files that it left.
    void recordCrash(const Event &crash);
    void finishPowerCut();
    bool isTargeted(const WorkerState &worker) const;
    FaultPlace::Index nextKillPoint(const WorkerState &worker);

    Event eventOf(EventKind kind, int index) const;
    void recordError(int index, const Error &error);
    Origin originOf(int index) const;

    EventLog &m_log;
    DecisionLog &m_decisions;
    FileWatcher &m_watcher;
    ServiceDispatcher &m_services;
    WorkerPool &m_pool;
    std::vector<WorkerState> m_states;
    std::vector<std::unique_ptr<WorkerProcess>> m_processes; ///< Same indices as m_states. May be null for a dead worker.
    QList<int> m_alive, m_recentlyDead;
    QList<Attempt> m_queue;
    std::map<int, KillPointDeck> m_decks; ///< For the relay, for first attempts and for retries.
    std::optional<Event> m_pendingCut;    ///< Recorded when the last process has ended.
    bool m_hasLostPower = false;
    std::optional<bool> m_skipsPromisedIds; ///< Decided at the first request; see protocol::Handle.
    qint64 m_turn = 0;
    int m_relayRounds = 0;
    bool m_wasRelayKilled = false; ///< In its latest round.
    int m_failedRelayRounds = 0;   ///< Consecutive.
};

} // namespace retrylab
