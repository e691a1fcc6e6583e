#pragma once

#include "engine/filewatcher.h"
#include "engine/footprint.h"
#include "engine/labclock.h"
#include "engine/servicedispatcher.h"
#include "engine/symmetrypermutation.h"
#include "history/moment.h"

#include <QObject>
#include <QTimer>

#include <functional>
#include <memory>
#include <vector>

namespace retrylab {

/// Where the services outside keep what they have done, beside the lab file.
QString outsidePathOf(const QString &labFile);
/// A scratch file with all that stands beside it. Nothing happens where there is none.
void removeLabFiles(const QString &labFile);

/// How many runs go on side by side where many are to be done: more only get in one another's way on two cores.
constexpr int runsAtATime = 4;

/// Runs one experiment on one lab file: clients that send and time out, workers that are stepped and killed.
/// One thread with an event loop; looking at the file may wait for the disk, so it must not be the window's.
///
/// At any moment there is a list of things that could happen next (a worker does its announced step or tries a lock
/// again, a worker dies, a clock rings) and the run does one at a time: the user's choice, the schedule's, or that of
/// the worker which has waited longest. The lab clock advances by the time that each really took; when only timers are
/// left it jumps to the next one instead of waiting.
class Run : public QObject
{
    Q_OBJECT
public:
    enum Pace { Unlimited = 0, Paused = -1 };

    /// The file must exist. The pool must outlive the run.
    Run(Experiment experiment, QString file, WorkerPool &pool, QObject *parent = nullptr);
    ~Run() override;

    const Timeline &timeline() const { return m_timeline; }
    Recording recording() const { return {m_timeline.experiment(), m_file, m_timeline.events()}; }

    /// Opens the file and begins. On failure there is one Failed event, and settled().
    void start();
    /// Before start(): what the tables are to hold then, and nothing else.
    void beginWith(Tables rows) { m_watcher.beginWith(std::move(rows)); }
    /// Milliseconds between two things, or Unlimited, or Paused.
    void setPace(int ms);
    /// Whether a step's file operations are things of their own, except at full speed.
    void setStepsInto(bool into) { m_stepsInto = into; }
    /// Pauses after each death that raises a question, unless the pace is Unlimited; see questionRaised().
    void setAsks(bool asks) { m_asks = asks; }
    /// Does the next thing, when paused. While the last one is still under way it is remembered, once.
    void step();
    /// The same, but this one of choices(); nothing happens if it is not among them any more. If the schedule has
    /// another one here, it is not followed any further.
    void step(const Choice &choice);
    /// Chooses what is next, one of these; none: as usual.
    using Director = std::function<std::optional<Choice>(const QList<Choice> &among)>;
    /// Asked wherever neither the user nor the schedule says what is next.
    void setDirector(Director director) { m_director = std::move(director); }
    /// How long something under way may give no sign of life before its process is ended, in real milliseconds.
    void setLongestSilence(int ms);
    /// What could go next; empty while something is under way, and where there is no choice (a request is sent).
    QList<Choice> choices() const;
    /// One place where something could go next.
    struct Decision
    {
        QList<Choice> choices;
        QList<Choice> free; ///< Those of them that can be made at any time.
        Choice chosen;
        /// All that the rest of the run depends on: equal states have equal futures, with the workers and clients in the
        /// places that naming says.
        QByteArray state;
        SymmetryPermutation naming;
        qsizetype events = 0;  ///< Had happened before.
        Footprint footprint = {}; ///< Of what was chosen; known when it has been done.
    };
    /// Keeps each decision from now on; for runs with a counted clock.
    void keepDecisions() { m_keepsDecisions = true; }
    /// Ends the run, after its schedule, at the first decision whose state is of no interest. That one is kept too, and
    /// not carried out.
    void endWhere(std::function<bool(const QByteArray &state)> isKnown) { m_isKnown = std::move(isKnown); }
    bool isCutShort() const { return m_cutShort; }
    const QList<Decision> &decisions() const { return m_decisions; }
    /// SIGKILL for every worker that has a request in hand.
    void killWorkers();
    /// Every client asks again at once, by this request (in its own scope), whatever it was doing. It wants the same as
    /// before, also by another number or in other words.
    void askAgain(const Request &request);
    /// Deletes all completion records, as an operator would.
    void deleteRecords();
    /// Sets the lab's clock on by so many seconds, or back. What waits for a time to pass is not touched.
    void moveClock(qint64 seconds);
    /// Compares what the payment service has charged with the records here, and mends each difference: see
    /// reconciliationOf(). Only while the run is settled.
    void reconcile();
    /// What is done takes no time on the lab clock, which then jumps from one timer to the next: so the same choices make the
    /// same run, however busy this computer is.
    void holdClock() { m_clock.hold(); }
    /// As Observer::hold().
    void hold(const QList<qint64> &jobs, const QList<qint64> &records);
    bool isSettled() const { return m_settled; }
    /// Nobody has changed the file since the latest event.
    bool hasSeenAll() const { return m_watcher.hasSeenAll(); }
    /// Keeps a message on its way until somebody chooses its arrival: that of Choice::Kind::Arrival. After the run has settled,
    /// too, that is among choices().
    void holdBack(const Choice &arrival);
    /// Something was begun and is not done: a worker starts, does a step, or is dying.
    bool isBusy() const;

Q_SIGNALS:
    void happened(const retrylab::Event &event);
    /// Nothing is left to do until the next call from outside.
    void settled();
    /// It has paused by itself: somebody may want to say first how it will end.
    void questionRaised();
    /// Paused, and nothing is under way: it waits to be told what to do.
    void rested();
    /// Paused, it has come to rest at a place with other choices() than before; empty when it is not paused any more.
    void choicesChanged(const QList<retrylab::Choice> &choices);

private:
    struct Try
    {
        int client = -1;
        int number = 0; ///< Which of the client's requests, from 0.
        int no = 0;     ///< Which try of it, from 1.
        Request request;
        qint64 firstSentSeconds = 0; ///< The first try of this request, by the clock that stored_at goes by.
        QString follows = {};        ///< The number of the client's request before this one.
        bool isVeryFirst() const { return number == 0 && no == 1; }
    };
    /// A request or a reply between client and server. A worker is given no request before it arrives, and a client no reply.
    struct OnItsWay
    {
        Try of; ///< That it asks for, or answers.
        qint64 arrival = 0; ///< Lab clock.
        std::optional<Event> reply = {}; ///< As it is to be told.
        bool isHeld = false;
        bool isDoubled = false; ///< It is one of two.
        bool dies = false;      ///< With reply: its worker is about to, so that its client goes on after that.
        bool isOf(const Choice &choice) const { return of.client == choice.index && reply.has_value() == choice.ofReply; }
    };
    struct Client
    {
        enum class State { Due, Waiting, BackingOff, Done };
        State state = State::Due;
        Request asked;      ///< What it is to send; each try may write it in its own way.
        Request request;    ///< The last that it has sent.
        Request wish;       ///< The same as it asked for it first.
        QString follows;    ///< The number of what it asked for before.
        int number = 0;     ///< Which of its requests that is, from 0.
        int tryNo = 0;      ///< Of this request.
        int triesLeft = 0;
        qint64 deadline = 0; ///< Lab clock, while Waiting or BackingOff.
        /// The first try of this request: on the lab clock, and by the clock that stored_at goes by.
        struct FirstSent { qint64 ms = 0; qint64 seconds = 0; };
        std::optional<FirstSent> firstSent;
    };
    struct Slot
    {
        enum class Phase { Starting, Opening, Idle, Running, Calling, AtStep, Blocked, Closing, Dying, Dead };
        std::unique_ptr<WorkerProcess> process;
        Phase phase = Phase::Starting;
        bool introduced = false; ///< Its lane has begun.
        bool isUnread = false; ///< It has not read the file yet, which was locked when it opened it.
        bool relay = false; ///< It has no clients: its hand is a round, of client -1.
        std::optional<Try> hand;
        int step = 0;
        int op = -1;   ///< Within the step it waits before this file operation.
        int until = 0; ///< It was told to go on by itself up to this step.
        qint64 toldSeconds = 0; ///< The lab clock, as it was told with its request.
        qint64 seenStoredAt = -1; ///< Of the reserved record that it has found or made: only that one can it change.
        bool dies = false; ///< At the kill point.
        protocol::TxnState txn = protocol::TxnState::None;
        bool isStale = false;  ///< Another has committed since txn began.
        bool released = false; ///< While Blocked: one of the others has let go of a lock since.
        qint64 lockDeadline = -1; ///< Lab clock, since the step was first Blocked.
        QByteArray history;    ///< What its steps in this run have met, for Decision::state.
        bool byHand = false;
        qint64 lastTurn = 0;
    };

    void advance();
    void goOn();
    void doWhatIsNext();
    void offerChoices();
    int dyingSlot() const;
    int dueClient() const;
    int vainClient() const;
    qsizetype vainReply() const;
    bool isNextForced() const;
    bool goesOnByItself(const QList<Choice> &among) const;
    void doForced();
    std::optional<Choice> choose(const QList<Choice> &among);
    std::optional<Choice> usual(const QList<Choice> &among) const;
    void perform(const Choice &choice, bool byHand);
    void passTime();
    void watchPatience();
    void startPatience();
    QList<Choice> timers() const;
    std::optional<Choice> earliestTimer() const;
    qint64 deadlineOf(const Choice &timer) const;
    void ring(const Choice &timer);
    QList<Choice> messages(Choice::Kind kind, bool held) const;
    qsizetype messageOf(const Choice &choice) const;
    bool isAnyBlocked() const;
    bool isHeldByOurs(const Slot &waiting) const;
    bool mayTry(const Slot &waiting) const { return waiting.released || !isHeldByOurs(waiting); }
    bool isPolling(const Choice &choice) const;
    void releaseLocks(const Slot &by);
    void noteDecision(const QList<Choice> &among, const Choice &chosen);
    void noteFootprint(const Footprint &footprint);
    Footprint footprintOf(const Slot &slot, const protocol::StepDone &done) const;
    Footprint footprintOfDeath(const Slot &slot) const;
    Footprint footprintOfSending() const;
    Footprint footprintOfMessage(const Choice &choice) const;
    bool isFree(const Choice &choice) const;
    QByteArray state(SymmetryPermutation &naming) const;
    QByteArray stateOfHands(SymmetryPermutation &naming, bool haveWorkersNumbers) const;
    bool canPausesMakeASecond() const;
    qint64 now() const { return m_clock.now(); }
    qint64 clockSeconds() const { return m_clock.seconds(); }

    void send(int client);
    void patienceEnds(int client);
    void backOff(int client, int atLeastMs = 0);
    void goOnToNextRequest(int client);
    void answer(int slot, const protocol::Answer &answer);
    void finish(int slot);
    bool isLate(const OnItsWay &reply) const;
    void arrive(const OnItsWay &message);
    void befall(const Choice &choice);
    bool diesNow(const Slot &slot) const;
    void assign();
    int employ(bool asRelay);
    void handOver(int slot);
    const Design &designOf(const Slot &slot) const;
    const QList<Step> &stepsOf(const Slot &slot) const;
    int killGapOf(const Slot &slot) const;
    int killOpOf(const Slot &slot) const;
    protocol::Go goOn(const Slot &slot) const;
    int goUntil(const Slot &slot) const;
    void onMessage(int slot, const protocol::Message &message);
    void onEnded(int slot, int signal);
    void onFailed(int slot, const Error &error);
    void watchSilence();
    void hear();
    void endSilent();
    void kill(int slot, bool byHand);
    // Outside, and what is kept for how long: runoutside.cpp.
    void wakeRelay();
    void endRound(int slot, const Reply &reply);
    void onCall(int slot, const protocol::Call &call);
    void onServed(const ServiceDispatcher::Order &order, const protocol::CallAnswer &answer);
    void purge();

    Origin originOf(const Slot &slot, int index) const;
    void say(Event event);
    Event event(EventKind kind, int slot = -1) const;
    Event eventOf(EventKind kind, const OnItsWay &message) const;
    void sayFailed(const Error &error, int slot = -1);
    void lookAtFile(Event event);
    void fail(const Error &error);
    void leaveFile(const Error &error);
    void settle();

    WorkerPool &m_pool;
    QString m_file;
    Timeline m_timeline{false};
    LabClock m_clock;
    FileWatcher m_watcher;
    ServiceDispatcher m_services;
    std::vector<Client> m_clients;
    std::vector<Slot> m_slots;
    QList<OnItsWay> m_onTheWay; ///< In the order in which they were sent.
    QList<Try> m_queue;    ///< Arrived, and waiting for a worker.
    QTimer m_paceTimer;
    QTimer m_lockPoll; ///< Real time, while another program holds a lock.
    QTimer m_patience; ///< Real time, while something is under way.
    QTimer m_silence;  ///< Half the real time in which something must be heard of what is under way.
    bool m_isSilent = false; ///< Nothing was, in the first half.
    int m_pace = Unlimited;
    bool m_stepWanted = false;
    std::optional<Choice> m_wanted;
    std::optional<Choice::Kind> m_instead; ///< For the next event.
    QList<Choice> m_offered; ///< As choicesChanged() said last.
    qsizetype m_scheduleAt = 0;
    Director m_director;
    bool m_keepsDecisions = false;
    QList<Decision> m_decisions;
    std::function<bool(const QByteArray &state)> m_isKnown;
    bool m_cutShort = false;
    bool m_stepsInto = false;
    bool m_asks = false;
    bool m_settled = true;
    bool m_broken = false;
    qint64 m_turn = 0;
    int m_rounds = 0;        ///< Of the relay.
    int m_roundsFailed = 0;  ///< One after the other.
};

} // namespace retrylab
