#include "engine/run.h"

#include <algorithm>
#include <utility>

namespace retrylab {

using namespace protocol;

namespace {
constexpr int kLockPollMs = 5;
constexpr int kLongestSilenceMs = 30'000; ///< Even a busy disk has synced by then.
}

Run::Run(Experiment experiment, QString file, WorkerPool &pool, QObject *parent)
    : QObject(parent), m_pool(pool), m_file(std::move(file)), m_clock(m_timeline.experiment()),
      m_watcher(m_timeline.experiment(), m_file, m_clock),
      m_services(m_timeline.experiment(), outsidePathOf(m_file), pool, m_clock)
{
    m_timeline.start(experiment);
    m_paceTimer.setSingleShot(true);
    m_patience.setSingleShot(true);
    m_patience.setTimerType(Qt::PreciseTimer);
    m_lockPoll.setSingleShot(true);
    m_lockPoll.setInterval(kLockPollMs);
    setLongestSilence(kLongestSilenceMs);
    connect(&m_silence, &QTimer::timeout, this, &Run::endSilent);
    connect(&m_paceTimer, &QTimer::timeout, this, &Run::advance);
    connect(&m_lockPoll, &QTimer::timeout, this, &Run::advance);
    connect(&m_watcher, &FileWatcher::changed, this, &Run::say);
    connect(&m_watcher, &FileWatcher::lost, this, [this](const Error &error) {
        m_broken = true;
        sayFailed(error);
    });
    connect(&m_services, &ServiceDispatcher::happened, this, &Run::say);
    connect(&m_services, &ServiceDispatcher::heard, this, &Run::hear);
    connect(&m_services, &ServiceDispatcher::served, this, &Run::onServed);
    connect(&m_services, &ServiceDispatcher::wentOn, this, &Run::advance);
    connect(&m_services, &ServiceDispatcher::failed, this, &Run::fail);
    connect(&m_patience, &QTimer::timeout, this, [this] {
        if (const auto timer = earliestTimer(); timer && isBusy()) // Else it is chosen.
            ring(*timer);
        advance();
        if (!m_patience.isActive())
            startPatience(); // What was under way still is, and others wait too.
    });
}

Run::~Run()
{
    for (Slot &slot : m_slots) {
        slot.process->disconnect(this);
        // One that holds a lock is killed: whoever looks at the file next must not wait for it. After a cut nobody looks.
        if (slot.phase == Slot::Phase::AtStep && slot.op < 0 && (slot.txn == TxnState::None || m_cutShort))
            slot.process->send(GiveUp{});
        else if (slot.phase != Slot::Phase::Idle)
            continue;
        m_pool.giveBack(std::move(slot.process));
    }
}

void Run::start()
{
    const Experiment &experiment = m_timeline.experiment();
    m_clock.start();
    if (const QString problem = experiment.problem(); !problem.isEmpty())
        return fail({ErrorCode::BadArgument, problem, {}});
    Event started;
    if (const auto opened = m_watcher.open(started); !opened) {
        // What the cut left is part of the story, all the more where SQLite cannot open it.
        if (experiment.powerCut && started.error)
            say(started);
        return fail(opened.error());
    }
    const Moment &before = m_timeline.latest();
    const auto outside = m_services.open(before.reachesOutside());
    if (outside)
        started.outside = m_services.look({});
    m_settled = false;
    say(started);
    if (!outside && experiment.clients > 0)
        return fail(outside.error());
    if (!outside) // The lab file is there to be seen all the same.
        sayFailed(outside.error());
    m_clients.resize(std::size_t(experiment.clients));
    for (int i = 0; i < experiment.clients; ++i) {
        Client &client = m_clients[std::size_t(i)];
        client.asked = client.wish = experiment.requestOf(i);
        client.triesLeft = experiment.policy.tries;
    }
    advance();
}

void Run::setPace(int ms)
{
    m_pace = ms;
    m_paceTimer.stop();
    if (ms == Paused)
        m_patience.stop();
    advance();
}

void Run::step()
{
    m_stepWanted = true;
    advance();
}

void Run::step(const Choice &choice)
{
    if (m_settled && choices().contains(choice)) { // A message that was held back.
        m_settled = false;
        m_watcher.stopWatching();
    }
    m_wanted = choice;
    step();
}

void Run::deleteRecords()
{
    if (m_broken || !m_watcher.observer())
        return;
    const auto deleted = m_watcher.deleteRecords();
    if (!deleted)
        return sayFailed(deleted.error());
    m_services.forget();
    Event gone = event(EventKind::RecordsDeleted);
    gone.outside = m_services.look({});
    lookAtFile(gone);
}

void Run::hold(const QList<qint64> &jobs, const QList<qint64> &records)
{
    if (Observer *observer = m_watcher.observer())
        observer->hold(jobs, records);
}

void Run::killWorkers()
{
    for (std::size_t i = 0; i < m_slots.size(); ++i) {
        if (m_slots[i].hand)
            kill(int(i), true);
    }
}

void Run::askAgain(const Request &request)
{
    if (m_broken || m_clients.empty())
        return;
    for (std::size_t i = 0; i < m_clients.size(); ++i) {
        Client &client = m_clients[i];
        Experiment scoped = m_timeline.experiment();
        scoped.request = request;
        const Request asked = scoped.requestOf(int(i));
        if (!asked.hasSameKey(client.asked)) {
            client.firstSent.reset();
            client.follows = client.asked.rid;
        }
        client.asked = asked;
        client.triesLeft = scoped.policy.tries;
        client.state = Client::State::Due;
    }
    goOn();
}

/// After it had settled.
void Run::goOn()
{
    m_settled = false;
    m_watcher.stopWatching();
    advance();
}

// ---- what happens next ----

bool Run::isBusy() const
{
    return m_services.isBusy() || std::any_of(m_slots.begin(), m_slots.end(), [](const Slot &slot) {
        switch (slot.phase) {
        case Slot::Phase::Starting:
        case Slot::Phase::Opening:
        case Slot::Phase::Running:
        case Slot::Phase::Calling:
        case Slot::Phase::Closing:
        case Slot::Phase::Dying:
            return true;
        default:
            return false;
        }
    });
}

void Run::advance()
{
    doWhatIsNext();
    watchPatience();
    watchSilence();
    offerChoices();
    if (m_pace == Paused && !isBusy())
        Q_EMIT rested();
}

/// While something is under way, what was offered stays: a step is done before anybody could choose again.
void Run::offerChoices()
{
    if (m_pace == Paused && isBusy())
        return;
    const QList<Choice> now = m_pace == Paused || m_settled ? choices() : QList<Choice>();
    if (now == m_offered)
        return;
    m_offered = now;
    Q_EMIT choicesChanged(now);
}

void Run::doWhatIsNext()
{
    while (!m_settled && !isBusy()) {
        m_clock.stop(); // What was begun is done. The pause between two things, for the spectators, is no lab time.
        m_patience.stop();
        if (const auto there = m_watcher.isStillThere(); !there)
            return leaveFile(there.error());
        if (m_paceTimer.isActive())
            return;
        const bool isForced = isNextForced();
        if (!isForced)
            wakeRelay();
        if (isBusy()) // It starts, or opens the file.
            return passTime();
        const QList<Choice> among = choices();
        if (!isForced && !m_wanted && !goesOnByItself(among))
            return settle();
        if (m_pace == Paused && !m_stepWanted)
            return;
        m_stepWanted = false;
        if (isForced) {
            m_wanted.reset();
            doForced();
        } else {
            const bool byHand = m_wanted.has_value();
            const auto chosen = choose(among);
            if (!chosen)
                continue;
            if (isPolling(*chosen))
                return passTime();
            if (chosen->whole() != usual(among))
                m_instead = chosen->kind;
            if (m_keepsDecisions)
                noteDecision(among, *chosen);
            if (m_isKnown && m_decisions.size() > m_timeline.experiment().schedule.size() && m_isKnown(m_decisions.constLast().state)) {
                m_cutShort = m_settled = true;
                Q_EMIT settled();
                return;
            }
            perform(*chosen, byHand);
        }
        if (m_pace > 0)
            m_paceTimer.start(m_pace);
        if (isBusy()) // What was begun takes real time.
            return passTime();
    }
}

/// What is next whatever anybody would choose.
void Run::doForced()
{
    if (const int dying = dyingSlot(); dying >= 0)
        kill(dying, false);
    else if (const int due = dueClient(); due >= 0)
        send(due);
    else if (const qsizetype vain = vainReply(); vain >= 0)
        arrive(m_onTheWay.takeAt(vain));
    else
        patienceEnds(vainClient());
}

void Run::perform(const Choice &choice, bool byHand)
{
    switch (choice.kind) {
    case Choice::Kind::Step: {
        Slot &slot = m_slots[std::size_t(choice.index)];
        slot.phase = Slot::Phase::Running;
        slot.released = false;
        slot.lastTurn = ++m_turn;
        const Go go = choice.untilOp >= 0 ? Go{slot.step + 1, choice.untilOp} : goOn(slot);
        slot.until = go.until;
        slot.process->send(go);
        break;
    }
    case Choice::Kind::Kill:
        kill(choice.index, byHand);
        break;
    case Choice::Kind::Loss:
    case Choice::Kind::Copy:
        noteFootprint(footprintOfMessage(choice));
        befall(choice);
        break;
    default:
        if (m_timeline.experiment().messages)
            noteFootprint(footprintOfMessage(choice));
        else if (choice.kind == Choice::Kind::Client)
            noteFootprint(footprintOfSending());
        m_clock.jumpTo(deadlineOf(choice)); // Nothing else is to happen before.
        ring(choice);
        break;
    }
}

/// A time has come.
void Run::ring(const Choice &timer)
{
    if (timer.kind == Choice::Kind::Client) {
        patienceEnds(timer.index);
    } else if (timer.kind == Choice::Kind::Arrival) {
        befall(timer);
    } else {
        m_slots[std::size_t(timer.index)].phase = Slot::Phase::Running;
        m_slots[std::size_t(timer.index)].process->send(GiveUp{});
    }
}

void Run::passTime()
{
    m_clock.run(m_lockPoll.isActive());
    startPatience();
}

/// How long this computer takes to start a process is none of the clients' business: they wait for one that is there.
void Run::watchPatience()
{
    const bool isStarting = std::any_of(m_slots.begin(), m_slots.end(), [](const Slot &slot) {
        return slot.phase == Slot::Phase::Starting || slot.phase == Slot::Phase::Opening;
    });
    if (isStarting) {
        m_clock.stop();
        m_patience.stop();
    } else if (!m_settled && !m_clock.isRunning() && isBusy()) {
        passTime();
    }
}

void Run::startPatience()
{
    if (m_pace == Paused || !m_clock.isRunning())
        return; // The user thinks, or the clock is counted: nobody's patience wears out.
    if (const auto timer = earliestTimer())
        m_patience.start(int(std::clamp<qint64>(deadlineOf(*timer) - now(), 0, 3'600'000)));
}

// ---- the stream ----

Event Run::event(EventKind kind, int index) const
{
    Event e = m_clock.event(kind);
    if (index < 0)
        return e;
    const Slot &slot = m_slots[std::size_t(index)];
    e.relay = slot.relay;
    e.worker = index;
    e.pid = slot.process->pid();
    e.step = slot.step;
    e.op = slot.op;
    if (slot.hand) {
        e.client = slot.hand->client;
        e.tryNo = slot.hand->no;
    }
    return e;
}

void Run::say(Event event)
{
    event.instead = std::exchange(m_instead, std::nullopt);
    event = m_timeline.folded(std::move(event));
    m_timeline.append(event);
    Q_EMIT happened(event);
}

void Run::sayFailed(const Error &error, int index)
{
    Event failed = event(EventKind::Failed, index);
    failed.error = error;
    say(failed);
}

/// Says the event with what the file shows now.
void Run::lookAtFile(Event event)
{
    // Rolling back a killed worker's hot journal needs the exclusive lock, which one of our own readers can block.
    const bool hasReader = std::any_of(m_slots.begin(), m_slots.end(), [](const Slot &slot) { return slot.txn == TxnState::Read; });
    const auto seen = m_watcher.look(event, isAnyBlocked() || (hasReader && m_timeline.latest().kill()));
    say(event);
    if (!seen && m_watcher.isStillThere()) // Else the run ends by that.
        sayFailed(seen.error());
}

/// Another file has the name of the one that the run began with, or none has. Nothing more is done to either. But a worker
/// that dies in the middle leaves a journal that SQLite would take for the other file's: each ends what it has begun.
void Run::leaveFile(const Error &error)
{
    for (Slot &slot : m_slots) {
        if (slot.phase == Slot::Phase::Blocked) {
            slot.phase = Slot::Phase::Running;
            slot.process->send(GiveUp{});
        } else if (slot.phase == Slot::Phase::AtStep && slot.op >= 0) {
            slot.phase = Slot::Phase::Running;
            slot.until = slot.step + 1;
            slot.process->send(Go{slot.until, {}});
        } else if (slot.phase == Slot::Phase::AtStep) {
            slot.phase = Slot::Phase::Closing;
            slot.process->send(GiveUp{});
            slot.process->send(Close{});
        }
    }
    if (isBusy())
        return;
    m_watcher.leave();
    fail(error);
}

void Run::fail(const Error &error)
{
    m_broken = true;
    sayFailed(error);
    m_settled = true;
    m_paceTimer.stop();
    m_patience.stop();
    m_watcher.stopWatching();
    Q_EMIT settled();
}

void Run::settle()
{
    m_settled = true;
    Event ended = event(EventKind::RunEnded);
    const auto intact = m_watcher.observer()->file().isIntact();
    ended.intact = intact ? *intact : intact.error().code != ErrorCode::Corrupt && intact.error().code != ErrorCode::NotADatabase;
    if (!intact)
        sayFailed(intact.error());
    m_watcher.watch();
    say(ended);
    Q_EMIT settled();
}

} // namespace retrylab
