#pragma once

#include "simulation/engine/clients.h"
#include "simulation/engine/network.h"
#include "simulation/engine/workers.h"

#include <QTimer>

#include <functional>

namespace retrylab {

/// Lists the enabled transitions of a run and selects the next one. In order of priority, it follows the user, the
/// experiment's schedule, a director, and then the default: an expired timer, or the worker that has waited longest.
class Scheduler
{
public:
    using Director = std::function<std::optional<Choice>(const QList<Choice> &among)>;

    /// onPoll is called when a lock held by another program may be tried again.
    Scheduler(EventLog &log, const Clients &clients, const Network &network, const Workers &workers,
              const std::function<void()> &onPoll);

    QList<Choice> choices() const;
    /// The choices that are equally valid at any time. A client's timeout is one only if a reply can be late.
    QList<Choice> freeChoices(const QList<Choice> &among) const;
    QList<Choice> timers() const;
    qint64 deadlineOf(const Choice &timer) const;
    std::optional<Choice> earliestTimer() const;
    /// Whether the run would continue without anybody choosing.
    bool hasWork(const QList<Choice> &among) const;
    std::optional<Choice> defaultChoice(const QList<Choice> &among) const;
    /// The default choice, if it is due by this time and may leave no event: another try at a lock, or a request that is queued.
    std::optional<Choice> silentChoice(const QList<Choice> &among, qint64 untilMs) const;

    /// Schedules do not name two kinds of transition: the timeout of a client whose reply can no longer come, and the arrival of
    /// a reply that nobody waits for. In a run that follows or records a schedule, they are forced. A replay follows its events.
    void useScheduleNotation() { m_usesScheduleNotation = true; }
    /// The client whose timeout is forced, or -1.
    int implicitTimeout() const;
    /// The index of the message whose arrival is forced, or -1.
    qsizetype implicitArrival() const;
    /// The client's deadline if nothing can happen before it. Otherwise the timeout is recorded early, at the current time.
    qint64 timeOfImplicitTimeout(int client) const;
    /// Whether the next transition involves no choice: a kill point was reached, a client sends, or it is implicit.
    bool isNextForced() const;

    void continueFrom(const Scheduler &other)
    {
        m_position = other.m_position;
        m_usesScheduleNotation = other.m_usesScheduleNotation;
    }
    void setDirector(Director director)
    {
        m_director = std::move(director);
        useScheduleNotation();
    }
    void setUserChoice(const std::optional<Choice> &choice) { m_userChoice = choice; }
    bool hasUserChoice() const { return m_userChoice.has_value(); }
    /// A director or the schedule selects every single step.
    bool isDirected() const { return m_director || m_position < m_log.experiment().schedule.size(); }
    /// Nothing if the user's choice is no longer enabled.
    std::optional<Choice> choose(const QList<Choice> &among);

    /// Delays the next try at a lock that another program holds.
    void startPolling() { m_poll.start(); }
    bool isPolling() const { return m_poll.isActive(); }
    bool mustWaitForPoll(const Choice &choice) const;

private:
    bool canStep(int worker) const;
    std::optional<Choice> unfinishedStep() const;

    EventLog &m_log;
    const Clients &m_clients;
    const Network &m_network;
    const Workers &m_workers;
    std::optional<Choice> m_userChoice;
    qsizetype m_position = 0; ///< In the experiment's schedule.
    bool m_usesScheduleNotation;
    Director m_director;
    QTimer m_poll;
};

} // namespace retrylab
