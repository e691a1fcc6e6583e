#include "simulation/engine/scheduler.h"

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {
constexpr int kLockPollMs = 5;
}

Scheduler::Scheduler(EventLog &log, const Clients &clients, const Network &network, const Workers &workers,
                     const std::function<void()> &onPoll)
    : m_log(log), m_clients(clients), m_network(network), m_workers(workers),
      m_usesScheduleNotation(!log.experiment().schedule.isEmpty())
{
    m_poll.setSingleShot(true);
    m_poll.setInterval(kLockPollMs);
    m_poll.callOnTimeout(onPoll);
}

bool Scheduler::canStep(int worker) const
{
    const WorkerState &state = m_workers[worker];
    return state.phase == WorkerState::Phase::AtStep ||
           (state.phase == WorkerState::Phase::Blocked && (state.isLockReleased || !m_workers.isOtherInTransaction(worker)));
}

/// A step that is shown one file operation at a time is still one turn, so that watching it does not change the interleaving.
std::optional<Choice> Scheduler::unfinishedStep() const
{
    for (const int i : m_workers.alive()) {
        if (m_workers[i].isSteppedInto && m_workers[i].op >= 0 && m_workers[i].phase == WorkerState::Phase::AtStep)
            return Choice{Choice::Kind::Step, i};
    }
    return std::nullopt;
}

QList<Choice> Scheduler::choices() const
{
    QList<Choice> choices;
    if (isNextForced())
        return choices;
    for (const int i : m_workers.alive()) {
        if (canStep(i))
            choices.append({Choice::Kind::Step, i});
    }
    for (const int i : m_workers.alive()) {
        if (m_workers[i].attempt && m_workers[i].isWaiting())
            choices.append({Choice::Kind::Kill, i});
    }
    choices += timers() + m_network.choices(Choice::Kind::Arrival, true);
    if (m_log.experiment().messages) {
        for (const auto kind : {Choice::Kind::Loss, Choice::Kind::Copy})
            choices += m_network.choices(kind, false) + m_network.choices(kind, true);
    }
    return choices;
}

QList<Choice> Scheduler::freeChoices(const QList<Choice> &among) const
{
    QList<Choice> free = among;
    free.removeIf([this](const Choice &choice) {
        if (choice.kind != Choice::Kind::Client)
            return choice.kind == Choice::Kind::Lock;
        return m_clients[choice.index].phase != ClientState::Phase::BackingOff &&
               !(m_log.experiment().messages && m_network.involves(choice.index));
    });
    return free;
}

QList<Choice> Scheduler::timers() const
{
    QList<Choice> timers;
    for (int i = 0; i < m_clients.count(); ++i) {
        if (m_clients[i].hasTimer())
            timers.append({Choice::Kind::Client, i});
    }
    for (const int i : m_workers.alive()) {
        if (m_workers[i].phase == WorkerState::Phase::Blocked)
            timers.append({Choice::Kind::Lock, i});
    }
    return timers + m_network.choices(Choice::Kind::Arrival, false);
}

qint64 Scheduler::deadlineOf(const Choice &timer) const
{
    switch (timer.kind) {
    case Choice::Kind::Client: return m_clients[timer.index].deadline;
    case Choice::Kind::Lock: return m_workers[timer.index].lockDeadline;
    case Choice::Kind::Arrival: return m_network.arrivalOf(timer);
    default: return 0;
    }
}

std::optional<Choice> Scheduler::earliestTimer() const
{
    const QList<Choice> all = timers();
    const auto earliest = std::ranges::min_element(all, {}, [this](const Choice &timer) { return deadlineOf(timer); });
    return earliest == all.end() ? std::nullopt : std::optional(*earliest);
}

bool Scheduler::hasWork(const QList<Choice> &among) const
{
    return std::ranges::find(among, Choice::Kind::Step, &Choice::kind) != among.end() || earliestTimer();
}

std::optional<Choice> Scheduler::defaultChoice(const QList<Choice> &among) const
{
    if (const auto unfinished = unfinishedStep())
        return unfinished;
    const auto timer = earliestTimer();
    if (timer && deadlineOf(*timer) <= m_log.clock().now())
        return timer;
    const auto rank = [this](const Choice &step) { return std::pair(mustWaitForPoll(step), m_workers[step.index].lastTurn); };
    std::optional<Choice> best;
    for (const Choice &choice : among) {
        if (choice.kind == Choice::Kind::Step && (!best || rank(choice) < rank(*best)))
            best = choice;
    }
    return best ? best : timer;
}

std::optional<Choice> Scheduler::silentChoice(const QList<Choice> &among, qint64 untilMs) const
{
    const auto choice = defaultChoice(among);
    if (!choice || !among.contains(*choice) || deadlineOf(*choice) > untilMs || isDirected())
        return std::nullopt;
    if (choice->kind == Choice::Kind::Step)
        return m_workers[choice->index].isLockReleased ? choice : std::nullopt;
    const auto busy = std::ranges::count_if(m_workers.states(),
                                            [](const WorkerState &one) { return one.attempt && !one.isRelay; });
    const Experiment &experiment = m_log.experiment();
    return choice->kind == Choice::Kind::Arrival && !experiment.messages && busy >= experiment.workers ? choice : std::nullopt;
}

int Scheduler::implicitTimeout() const
{
    const Event *expected = m_log.expected();
    if (expected ? expected->kind != EventKind::ClientTimedOut || expected->instead : !m_usesScheduleNotation)
        return -1;
    for (int i = 0; i < m_clients.count(); ++i) {
        if (m_clients[i].phase == ClientState::Phase::Waiting && !m_workers.involves(i) && !m_network.involves(i) &&
            (!expected || expected->client == i))
            return i;
    }
    return -1;
}

qsizetype Scheduler::implicitArrival() const
{
    const Event *expected = m_log.expected();
    if (expected ? !expected->late || expected->instead : !m_usesScheduleNotation)
        return -1;
    const QList<NetworkMessage> &messages = m_network.inFlight();
    const auto found = std::ranges::find_if(messages, [this, expected](const NetworkMessage &message) {
        return message.reply && !message.isDelayed && m_clients.isLate(message.attempt) &&
               (!expected || (expected->client == message.attempt.client && expected->tryNo == message.attempt.number));
    });
    return found == messages.end() ? -1 : found - messages.begin();
}

qint64 Scheduler::timeOfImplicitTimeout(int client) const
{
    const qint64 deadline = m_clients[client].deadline;
    const bool isEarly = std::ranges::any_of(m_workers.alive(), [this](int worker) { return canStep(worker); }) ||
                         std::ranges::any_of(timers(), [&](const Choice &timer) { return deadlineOf(timer) < deadline; });
    return isEarly ? m_log.clock().now() : deadline;
}

bool Scheduler::isNextForced() const
{
    return m_workers.atKillPoint() >= 0 || m_clients.due() >= 0 || implicitTimeout() >= 0 || implicitArrival() >= 0;
}

std::optional<Choice> Scheduler::choose(const QList<Choice> &among)
{
    const Schedule &schedule = m_log.experiment().schedule;
    if (const auto unfinished = unfinishedStep(); unfinished && (!m_userChoice || m_userChoice == unfinished)) {
        m_userChoice.reset();
        return unfinished;
    }
    if (const auto wanted = std::exchange(m_userChoice, std::nullopt)) {
        if (!among.contains(*wanted))
            return std::nullopt;
        // A choice that differs from the schedule abandons it.
        m_position = m_position < schedule.size() && schedule[m_position] == *wanted ? m_position + 1 : schedule.size();
        return wanted;
    }
    if (m_position < schedule.size()) {
        const Choice next = schedule[m_position++];
        if (among.contains(next.whole()))
            return next;
        const qsizetype at = std::exchange(m_position, schedule.size());
        m_log.recordError(
            {ErrorCode::ScheduleMismatch, scheduleText(schedule), QString::number(at) + u' ' + scheduleText(among)});
    }
    if (const auto directed = m_director ? m_director(among) : std::nullopt)
        return directed;
    return defaultChoice(among);
}

bool Scheduler::mustWaitForPoll(const Choice &choice) const
{
    return choice.kind == Choice::Kind::Step && isPolling() && m_workers[choice.index].phase == WorkerState::Phase::Blocked &&
           !m_workers.isOtherInTransaction(choice.index);
}

} // namespace retrylab
