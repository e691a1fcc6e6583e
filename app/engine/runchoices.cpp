// What could go next in a Run, which of it does, and what its future depends on.
#include "engine/run.h"

#include <QDataStream>

#include <algorithm>
#include <numeric>
#include <utility>

namespace retrylab {

using namespace protocol;

/// The worker that has come to its kill point; -1: none.
int Run::dyingSlot() const
{
    const auto dying = std::find_if(m_slots.begin(), m_slots.end(), [this](const Slot &s) {
        return s.hand && s.dies && s.step == killGapOf(s) && s.op == killOpOf(s) && s.phase != Slot::Phase::Dying;
    });
    return dying == m_slots.end() ? -1 : int(dying - m_slots.begin());
}

/// The client that sends at once; -1: none.
int Run::dueClient() const
{
    const auto due = std::find_if(m_clients.begin(), m_clients.end(),
                                  [](const Client &c) { return c.state == Client::State::Due; });
    return due == m_clients.end() ? -1 : int(due - m_clients.begin());
}

/// On the counted clock a vain wait is no choice either: when it ends makes no difference to anyone else, and the pause
/// after it can end whenever it likes. Nor does it matter when a reply comes that nobody waits for.
bool Run::isNextForced() const
{
    return dyingSlot() >= 0 || dueClient() >= 0
        || (m_timeline.experiment().countedClock && (vainClient() >= 0 || vainReply() >= 0));
}

/// The place of a reply on its way for which no client waits any more; -1: none.
qsizetype Run::vainReply() const
{
    const auto vain = std::find_if(m_onTheWay.begin(), m_onTheWay.end(),
                                   [this](const OnItsWay &message) { return message.reply && !message.isHeld && isLate(message); });
    return vain == m_onTheWay.end() ? -1 : vain - m_onTheWay.begin();
}

QList<Choice> Run::choices() const
{
    QList<Choice> choices;
    if (m_broken || isBusy())
        return choices;
    if (m_settled)
        return messages(Choice::Kind::Arrival, true) + messages(Choice::Kind::Loss, true);
    if (isNextForced())
        return choices;
    using Phase = Slot::Phase;
    for (int i = 0; i < int(m_slots.size()); ++i) {
        const Slot &slot = m_slots[std::size_t(i)];
        if (slot.phase == Phase::AtStep || (slot.phase == Phase::Blocked && mayTry(slot)))
            choices.append({Choice::Kind::Step, i});
    }
    for (int i = 0; i < int(m_slots.size()); ++i) {
        const Slot &slot = m_slots[std::size_t(i)];
        if (slot.hand && (slot.phase == Phase::AtStep || slot.phase == Phase::Blocked))
            choices.append({Choice::Kind::Kill, i});
    }
    choices += timers() + messages(Choice::Kind::Arrival, true);
    if (m_timeline.experiment().messages) {
        for (const auto kind : {Choice::Kind::Loss, Choice::Kind::Copy})
            choices += messages(kind, false) + messages(kind, true);
    }
    return choices;
}

/// Somebody has a step to do, or a clock will ring.
bool Run::goesOnByItself(const QList<Choice> &among) const
{
    return earliestTimer() || std::any_of(among.begin(), among.end(), [](const Choice &one) { return one.kind == Choice::Kind::Step; });
}

QList<Choice> Run::timers() const
{
    QList<Choice> timers;
    for (int i = 0; i < int(m_clients.size()); ++i) {
        const auto state = m_clients[std::size_t(i)].state;
        if (state == Client::State::Waiting || state == Client::State::BackingOff)
            timers.append({Choice::Kind::Client, i});
    }
    for (int i = 0; i < int(m_slots.size()); ++i) {
        if (m_slots[std::size_t(i)].phase == Slot::Phase::Blocked)
            timers.append({Choice::Kind::Lock, i});
    }
    return timers + messages(Choice::Kind::Arrival, false);
}

qint64 Run::deadlineOf(const Choice &timer) const
{
    switch (timer.kind) {
    case Choice::Kind::Client: return m_clients[std::size_t(timer.index)].deadline;
    case Choice::Kind::Lock: return m_slots[std::size_t(timer.index)].lockDeadline;
    case Choice::Kind::Arrival: return m_onTheWay[messageOf(timer)].arrival;
    default: return 0;
    }
}

std::optional<Choice> Run::earliestTimer() const
{
    QList<Choice> all = timers();
    if (isBusy()) // Meanwhile nobody tells a blocked worker anything.
        all.removeIf([](const Choice &timer) { return timer.kind == Choice::Kind::Lock; });
    const auto earliest = std::min_element(all.begin(), all.end(), [this](const Choice &a, const Choice &b) {
        return deadlineOf(a) < deadlineOf(b);
    });
    return earliest == all.end() ? std::nullopt : std::optional(*earliest);
}

/// None if what the user wanted cannot be done any more.
std::optional<Choice> Run::choose(const QList<Choice> &among)
{
    const Schedule &schedule = m_timeline.experiment().schedule;
    if (const auto wanted = std::exchange(m_wanted, std::nullopt)) {
        if (!among.contains(*wanted))
            return std::nullopt;
        // What does not agree with the schedule is instead of it.
        m_scheduleAt = m_scheduleAt < schedule.size() && schedule[m_scheduleAt] == *wanted ? m_scheduleAt + 1 : schedule.size();
        return wanted;
    }
    if (m_scheduleAt < schedule.size()) {
        const Choice next = schedule[m_scheduleAt++];
        if (among.contains(next.whole()))
            return next;
        const qsizetype at = std::exchange(m_scheduleAt, schedule.size());
        sayFailed({ErrorCode::ScheduleMismatch, scheduleText(schedule), QString::number(at) + u' ' + scheduleText(among)});
    }
    if (const auto directed = m_director ? m_director(among) : std::nullopt)
        return directed;
    return usual(among);
}

/// What goes next where nobody chooses: a time that has come, else the worker that has waited longest.
std::optional<Choice> Run::usual(const QList<Choice> &among) const
{
    const auto timer = earliestTimer();
    if (timer && deadlineOf(*timer) <= now())
        return timer;
    std::optional<Choice> longest;
    const auto turn = [this](const Choice &c) { return m_slots[std::size_t(c.index)].lastTurn; };
    for (const Choice &choice : among) {
        if (choice.kind != Choice::Kind::Step)
            continue;
        const bool isBetter = !longest || (isPolling(*longest) && !isPolling(choice))
            || (isPolling(choice) == isPolling(*longest) && turn(choice) < turn(*longest));
        if (isBetter)
            longest = choice;
    }
    return longest ? longest : timer;
}

/// The lock is another program's, and it was tried just now.
bool Run::isPolling(const Choice &choice) const
{
    if (choice.kind != Choice::Kind::Step || !m_lockPoll.isActive())
        return false;
    const Slot &slot = m_slots[std::size_t(choice.index)];
    return slot.phase == Slot::Phase::Blocked && !isHeldByOurs(slot);
}

bool Run::isAnyBlocked() const
{
    return std::any_of(m_slots.begin(), m_slots.end(), [](const Slot &s) { return s.phase == Slot::Phase::Blocked; });
}

/// Whether another worker holds anything of the file. If none does, what a worker waits for is another program's: a
/// chain of our workers that wait for each other ends at one with a transaction.
bool Run::isHeldByOurs(const Slot &waiting) const
{
    return std::any_of(m_slots.begin(), m_slots.end(), [&waiting](const Slot &s) {
        return &s != &waiting && s.phase != Slot::Phase::Dead && s.txn != TxnState::None;
    });
}

void Run::releaseLocks(const Slot &by)
{
    for (Slot &slot : m_slots) {
        if (&slot != &by && slot.phase == Slot::Phase::Blocked)
            slot.released = true;
    }
}

void Run::noteDecision(const QList<Choice> &among, const Choice &chosen)
{
    SymmetryPermutation naming;
    const QByteArray now = state(naming);
    Decision decision{among, {}, chosen, now, naming, m_timeline.events().size()};
    std::copy_if(among.begin(), among.end(), std::back_inserter(decision.free), [this](const Choice &c) { return isFree(c); });
    m_decisions.append(decision);
}

/// A pause can end and a message arrive at any time, before or after what the others do; a wait ends with the answer, unless
/// that can be late.
bool Run::isFree(const Choice &choice) const
{
    using Kind = Choice::Kind;
    const auto isMessageOfHis = [&choice](const OnItsWay &message) { return message.of.client == choice.index; };
    return choice.kind == Kind::Step || choice.kind == Kind::Kill || choice.isOfMessage()
        || (choice.kind == Kind::Client && m_clients[std::size_t(choice.index)].state == Client::State::BackingOff)
        || (choice.kind == Kind::Client && m_timeline.experiment().messages && std::any_of(m_onTheWay.begin(), m_onTheWay.end(), isMessageOfHis));
}

/// The client that waits for an answer which nobody will give; -1: none.
int Run::vainClient() const
{
    for (int i = 0; i < int(m_clients.size()); ++i) {
        const auto isHis = [i](const Try &one) { return one.client == i; };
        const auto isToHim = [i](const OnItsWay &message) { return message.of.client == i; };
        if (m_clients[std::size_t(i)].state == Client::State::Waiting
            && std::none_of(m_queue.begin(), m_queue.end(), isHis) && std::none_of(m_onTheWay.begin(), m_onTheWay.end(), isToHim)
            && std::none_of(m_slots.begin(), m_slots.end(), [&isHis](const Slot &s) { return s.hand && isHis(*s.hand); }))
            return i;
    }
    return -1;
}

QByteArray Run::state(SymmetryPermutation &naming) const
{
    QByteArray rows;
    QDataStream s(&rows, QIODevice::WriteOnly);
    const Moment &moment = m_timeline.latest();
    const Experiment &experiment = m_timeline.experiment();
    for (const Moment::Job &job : moment.jobs())
        s << job.row.id << job.row.payload << job.row.scope << job.row.rid;
    for (const Moment::Record &record : moment.records())
        s << record.row.rowid << record.row.scope << record.row.rid << record.row.payload << record.row.result.value_or(-1);
    for (const Moment::Message &message : moment.outbox())
        s << message.row.id << message.row.sentAt.value_or(-1);
    for (const Moment::Mail &mail : moment.mails())
        s << mail.row.number << mail.row.recipient << mail.row.text;
    for (const Moment::Charge &charge : moment.charges())
        s << charge.row.key << charge.row.reference << charge.row.refunded;
    for (const Moment::Number &number : moment.numbers())
        s << number.row.key << number.row.result;
    s << (m_services.callsServed() > experiment.fatefulCall) << (m_rounds > 0) << m_roundsFailed;

    const auto has = [&experiment](Step step) {
        return experiment.design.steps.contains(step) || experiment.designOfTry(2).steps.contains(step);
    };
    // Clients that ask the same are alike, but where all wait for one another the first one's clock rings first. So are
    // workers that neither remember anything nor have the file still to read.
    const bool haveClientsNumbers = !experiment.sharedRequest || experiment.requestsEach > 1 || experiment.policy.jitter > 0
        || experiment.policy.retryAs == RetryAs::NewNumber || has(Step::BeginDeferred);
    const bool haveWorkersNumbers = has(Step::Remember)
        || std::any_of(m_slots.begin(), m_slots.end(), [](const Slot &slot) { return slot.isUnread; });
    SymmetryPermutation one;
    one.clients.resize(qsizetype(m_clients.size()));
    std::iota(one.clients.begin(), one.clients.end(), 0);
    QByteArray least;
    do {
        const QByteArray hands = stateOfHands(one, haveWorkersNumbers);
        if (least.isEmpty() || hands < least) {
            least = hands;
            naming = one;
        }
    } while (!haveClientsNumbers && std::next_permutation(one.clients.begin(), one.clients.end()));
    return rows + least;
}

/// What is under way, with the clients in the places that naming has for them. It puts the workers in theirs.
QByteArray Run::stateOfHands(SymmetryPermutation &naming, bool haveWorkersNumbers) const
{
    const Experiment &experiment = m_timeline.experiment();
    // With a lease it also matters what the clock says, and how far it will jump when the clients come back.
    const int lease = std::max(experiment.designOfTry(1).leaseSeconds, experiment.designOfTry(2).leaseSeconds);
    const bool countsMs = lease > 0 && canPausesMakeASecond();
    const auto records = m_timeline.latest().records();
    const auto isStored = [&records](qint64 at) {
        return std::any_of(records.begin(), records.end(), [at](const Moment::Record &r) { return r.row.storedAt == at; });
    };
    const auto placeOf = [&naming](int client) { return int(naming.clients.indexOf(client)); };

    qint64 longest = 0; // Since a worker was told the time.
    std::vector<std::pair<QByteArray, int>> workers;
    for (const Slot &slot : m_slots) {
        QByteArray one;
        QDataStream s(&one, QIODevice::WriteOnly);
        s << int(slot.phase) << slot.relay;
        if (slot.phase != Slot::Phase::Dead)
            s << slot.isUnread << slot.history;
        if (slot.phase != Slot::Phase::Dead && slot.hand) {
            s << slot.step << int(slot.txn) << slot.isStale << slot.released << placeOf(slot.hand->client) << slot.hand->number << slot.hand->no;
            if (lease > 0) {
                s << clockSeconds() - slot.toldSeconds << isStored(slot.seenStoredAt);
                longest = std::max(longest, clockSeconds() - slot.toldSeconds);
            }
        }
        workers.emplace_back(one, int(workers.size()));
    }
    if (!haveWorkersNumbers)
        std::sort(workers.begin(), workers.end());
    naming.workers.clear();
    QByteArray out;
    QDataStream s(&out, QIODevice::WriteOnly);
    for (const auto &[one, number] : workers) {
        naming.workers.append(number);
        s << one;
    }
    for (int number : std::as_const(naming.clients)) {
        const Client &client = m_clients[std::size_t(number)];
        s << int(client.state) << client.number << client.tryNo << client.triesLeft;
        if (lease > 0 && client.state == Client::State::BackingOff)
            s << (countsMs ? std::max<qint64>(client.deadline - now(), 0) : std::max<qint64>(client.deadline / 1000 - now() / 1000, 0));
    }
    s << m_queue.size();
    for (const Try &waiting : m_queue)
        s << placeOf(waiting.client) << waiting.no;
    for (const OnItsWay &message : m_onTheWay) {
        s << placeOf(message.of.client) << message.of.no << message.isDoubled << message.reply.has_value();
        if (message.reply)
            s << int(message.reply->reply->kind) << message.reply->reply->retryAfterSeconds;
    }
    if (lease > 0) {
        s << (countsMs ? now() % 1000 : -1);
        for (const Moment::Record &record : records) // One that has run out for everybody stays so.
            s << (record.row.result ? 0 : std::min(clockSeconds() - record.row.storedAt, lease + longest));
    }
    if (isAnyBlocked()) { // Which clock rings first can matter where nobody can take a step.
        QList<Choice> order = timers();
        std::stable_sort(order.begin(), order.end(), [this](const Choice &a, const Choice &b) { return deadlineOf(a) < deadlineOf(b); });
        for (Choice &timer : order)
            timer = naming.placed(timer);
        s << scheduleText(order);
    }
    return out;
}

/// If they cannot, it does not matter in which part of a second the clock stands.
bool Run::canPausesMakeASecond() const
{
    const Experiment &experiment = m_timeline.experiment();
    if (isAnyBlocked() || !m_onTheWay.isEmpty() || experiment.design.steps.contains(Step::BeginDeferred))
        return true; // Other waits can end too.
    qint64 most = now() % 1000, toCome = 0;
    for (int i = 0; i < int(m_clients.size()); ++i) {
        const Client &client = m_clients[std::size_t(i)];
        if (client.state == Client::State::BackingOff)
            most = std::max(most, client.deadline % 1000);
        for (int left = client.triesLeft; left > 0; --left)
            toCome += experiment.policy.pauseMs(i, client.number, experiment.policy.tries - left) % 1000;
    }
    return most + toCome >= 1000;
}

} // namespace retrylab
