#pragma once

#include "simulation/engine/attempt.h"
#include "simulation/engine/eventlog.h"

namespace retrylab {

/// A request, or the reply to one.
struct NetworkMessage
{
    Attempt attempt;
    qint64 arrival = 0;         ///< On the lab clock.
    std::optional<Event> reply; ///< The Replied event to record on delivery.
    bool isDelayed = false;     ///< It has no timer, and arrives only when that is chosen.
    bool isDuplicated = false;
    bool senderDies = false; ///< The worker is about to be killed, and its client must not move on before that.

    bool matches(const Choice &choice) const { return attempt.client == choice.index && reply.has_value() == choice.ofReply; }
};

/// The messages in flight between the clients and the server. Each can be delivered, dropped, duplicated or delayed.
class Network
{
public:
    explicit Network(EventLog &log) : m_log(log) {}

    /// In the order sent.
    const QList<NetworkMessage> &inFlight() const { return m_inFlight; }
    bool involves(int client) const;
    /// One choice of this kind for each message that is, or is not, delayed.
    QList<Choice> choices(Choice::Kind kind, bool delayed) const;
    qint64 arrivalOf(const Choice &choice) const { return m_inFlight[indexOf(choice)].arrival; }
    /// For searches: omits choices that are equivalent to another one or have no effect.
    void omitRedundantChoices() { m_omitsRedundant = true; }

    void continueFrom(const Network &other) { m_inFlight = other.m_inFlight; }
    void send(const NetworkMessage &message) { m_inFlight.append(message); }
    NetworkMessage takeAt(qsizetype index) { return m_inFlight.takeAt(index); }
    /// Carries out an Arrival, Loss or Copy. Returns the message if it is to be delivered.
    std::optional<NetworkMessage> apply(const Choice &choice);
    void delay(const Choice &arrival);
    /// An event about this message, with the current time.
    Event eventOf(EventKind kind, const NetworkMessage &message) const;

private:
    qsizetype indexOf(const Choice &choice) const;

    EventLog &m_log;
    QList<NetworkMessage> m_inFlight;
    bool m_omitsRedundant = false;
};

} // namespace retrylab
