#pragma once

#include "model/history/timeline.h"
#include "simulation/engine/runoptions.h"
#include "simulation/engine/scheduler.h"
#include "simulation/engine/trafficcontrol.h"
#include "simulation/engine/watchdog.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <memory>

namespace retrylab {

class PowerCutSimulator;

/// Runs one experiment on one lab file. It connects the clients, the network and the workers, and executes one transition at
/// a time, as selected by the Scheduler.
///
/// It needs an event loop and may wait for the disk, so it must not live in the window's thread.
class Run : public QObject
{
    Q_OBJECT
public:
    enum Pace { Unlimited = 0, Paused = -1 };

    /// The file must exist. The pool must outlive the run.
    Run(const Experiment &experiment, const QString &file, WorkerPool &pool, const RunOptions &options = {});
    ~Run() override;

    const Timeline &timeline() const { return m_log.timeline(); }
    /// After a power cut, this is a new file beside the first one.
    const QString &file() const { return m_watcher.path(); }
    Recording recording() const { return {m_log.experiment(), m_watcher.path(), timeline().events()}; }

    /// Opens the file and begins. On failure there is one Failed event, and settled().
    void start();
    /// Milliseconds between transitions, or Unlimited, or Paused.
    void setPace(int ms);
    /// Traffic and runs with many clients go this many times as fast as their pace.
    static int paceDivisor(const Experiment &experiment);
    /// Makes each file operation a transition of its own, except at full speed.
    void setStepsInto(bool into) { m_stepsInto = into; }
    /// The run pauses after a crash or timeout for which this is true, unless the pace is Unlimited; see questionRaised().
    using PausePredicate = std::function<bool(const Timeline &)>;
    void pauseAfterCrash(PausePredicate predicate) { m_pausesAfterCrash = std::move(predicate); }
    /// Continues at this pace, and pauses before the first transition at which isThere is true; see targetReached().
    void playUntil(int pace, PausePredicate isThere);
    /// Executes the next transition while paused. One call during a transition is remembered.
    void step();
    /// Executes this one of choices(), if it is still enabled.
    void step(const Choice &choice);
    void setDirector(Scheduler::Director director) { m_scheduler.setDirector(std::move(director)); }
    /// A process that is silent for this long, in real milliseconds, is killed.
    void setLongestSilence(int ms) { m_watchdog.setTimeout(ms); }
    /// The enabled transitions. Empty while one is executing, and when the next one is forced.
    QList<Choice> choices() const;

    /// Records each decision. Past its schedule, the run ends at the first one that matches stopAt.
    void keepDecisions(DecisionLog::Predicate stopAt = {}, KillHistory killHistory = KillHistory::Kept);
    /// See stateKey().
    std::pair<QByteArray, SymmetryPermutation> currentState() const;
    const QList<Decision> &decisions() const { return m_decisions.decisions(); }
    bool isCutShort() const { return m_decisions.isCutShort(); }

    /// Kills every worker that is handling a request, or cuts the power if the experiment says so.
    void killWorkers();
    /// The same for one of them. In traffic, it is always a kill, and waits until the current transition has ended.
    void killWorker(int worker);
    /// These two act on traffic, once the current transition has ended. After a stop, the clients finish their retries.
    void stopTraffic() { intervene({TrafficControl::Action::Kind::Stop}); }
    /// Also stops the traffic. It is possible after the run has settled.
    void cutPower() { intervene({TrafficControl::Action::Kind::CutPower}); }
    /// Every client sends this request at once, in its own scope. It counts as a retry even under another request ID.
    void askAgain(const Request &request);
    /// Deletes all completion records, as an operator would. Traffic first advances until the write lock is free.
    void deleteRecords();
    /// Moves the clock of stored_at forward or back. Pending timers are not affected.
    void moveClock(qint64 seconds);
    /// Corrects each difference between charges and records; see reconciliationOf(). Only while the run is settled.
    void reconcile();
    /// See EventLog::replay().
    void replay(QList<Event> events) { m_log.replay(std::move(events)); }
    /// See Scheduler::silentChoice().
    std::optional<Choice> silentChoice(qint64 untilMs) const { return m_scheduler.silentChoice(choices(), untilMs); }
    /// For a caller that stores its choices as a schedule; see Scheduler::useScheduleNotation().
    void useScheduleNotation() { m_scheduler.useScheduleNotation(); }
    /// See Observer::hold().
    void hold(const QList<qint64> &jobs, const QList<qint64> &records);
    /// Delays a message until its arrival is chosen, which is possible even after the run has settled.
    void holdBack(const Choice &arrival);

    bool isSettled() const { return m_isSettled; }
    /// A process is starting, executing a step or dying, or the outcomes of a power cut are being worked out.
    bool isBusy() const;
    /// Nobody has changed the file since the latest event.
    bool hasSeenAll() const { return m_watcher.hasSeenAll(); }

Q_SIGNALS:
    void happened(const retrylab::Event &event);
    /// Nothing is left to do until the next call from outside.
    void settled();
    /// The run has paused after a crash or timeout, so that the user can predict the outcome.
    void questionRaised();
    /// The run has paused at the target of playUntil().
    void targetReached();
    /// The run is paused and no transition is executing.
    void rested();
    /// The choices() of a paused run have changed. Empty when it is no longer paused.
    void choicesChanged(const QList<retrylab::Choice> &choices);

private:
    void continueFrom(const Run &other, const Restart &restart);
    void resume();
    void advance();
    void runTransitions();
    std::optional<FollowUp> nextFollowUp() const;
    void startRetries(FollowUp followUp);
    void intervene(const TrafficControl::Action &action);
    void perform(const TrafficControl::Action &action);
    bool wasTransitionSilent() const;
    void executeForced();
    void execute(const Choice &choice, bool byUser);
    Workers::Stride stride() const;
    void offerChoices();

    void send(int client);
    void timeOut(int client);
    void deliver(const NetworkMessage &message);
    void onReplied(NetworkMessage reply, bool diesFirst);
    void onDied(const std::optional<Attempt> &attempt);
    void raiseQuestion();
    void deleteRecordsNow();
    void purgeExpiredRecords();

    bool mayCutPower() const { return m_log.experiment().fault.cutsPower() && !m_workers.hasLostPower(); }
    void kill(int worker, bool byUser);
    void onPowerLost();
    void restart();

    std::optional<Error> takeProblem();
    void abort(const Error &problem);
    void fail(const Error &error);
    void settle();
    void dismissProcesses();

    WorkerPool &m_pool;
    EventLog m_log;
    DecisionLog m_decisions;
    FileWatcher m_watcher;
    ServiceDispatcher m_services;
    Clients m_clients;
    Network m_network;
    Workers m_workers;
    Scheduler m_scheduler;
    TrafficControl m_traffic;
    Watchdog m_watchdog;
    QTimer m_paceTimer;
    int m_pace = Unlimited;
    bool m_isStepRequested = false;
    bool m_stepsInto = false;
    PausePredicate m_pausesAfterCrash, m_isAtTarget;
    qsizetype m_followUpsDone = 0;
    qsizetype m_eventsBeforeTransition = -1;
    QList<Choice> m_offered; ///< As last reported by choicesChanged().
    bool m_isSettled = true;
    bool m_hasFailed = false;
    bool m_isCutRequested = false;
    bool m_isDeletionRequested = false;
    bool m_isSimulating = false;
    std::optional<Restart> m_restart; ///< The next transition.
    std::optional<Error> m_copyError;
    std::optional<Error> m_problem; ///< With the machine. It aborts the run before the next transition.
    std::unique_ptr<PowerCutSimulator> m_simulator;
};

} // namespace retrylab
