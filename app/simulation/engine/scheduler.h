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
    std::optional<Choice> earliestTimer(bool includingLockWaits = true) const;
    /// Whether the run would continue without anybody choosing.
    bool hasWork(const QList<Choice> &among) const;
    std::optional<Choice> defaultChoice(const QList<Choice> &among) const;

    /// A client waiting for a reply that can no longer come, or -1.
    int abandonedClient() const;
    /// The index of a reply in flight that no client waits for, or -1.
    qsizetype obsoleteReply() const;
    /// Whether the next transition involves no choice: a kill point was reached or a client sends. On a counted clock the two
    /// cases above are forced too, since their timing cannot affect the outcome.
    bool isNextForced() const;

    void continueFrom(const Scheduler &other) { m_position = other.m_position; }
    void setDirector(Director director) { m_director = std::move(director); }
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
    EventLog &m_log;
    const Clients &m_clients;
    const Network &m_network;
    const Workers &m_workers;
    std::optional<Choice> m_userChoice;
    qsizetype m_position = 0; ///< In the experiment's schedule.
    Director m_director;
    QTimer m_poll;
};

} // namespace retrylab
