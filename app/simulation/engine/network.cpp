#include "simulation/engine/network.h"

#include <algorithm>

namespace retrylab {

bool Network::involves(int client) const
{
    return std::ranges::any_of(m_inFlight, [client](const NetworkMessage &message) { return message.attempt.client == client; });
}

QList<Choice> Network::choices(Choice::Kind kind, bool delayed) const
{
    QList<Choice> choices;
    for (auto message = m_inFlight.begin(); message != m_inFlight.end(); ++message) {
        if (message->isDelayed != delayed || (kind == Choice::Kind::Copy && message->isDuplicated))
            continue;
        Choice choice{kind, message->attempt.client, -1, message->reply.has_value()};
        choice.which = int(std::count_if(m_inFlight.begin(), message, [&](const auto &other) { return other.matches(choice); }));
        const auto isTwin = [&](const NetworkMessage &other) {
            return other.matches(choice) && other.attempt.number == message->attempt.number && other.isDelayed == delayed;
        };
        // Two copies of a request are interchangeable, and a client ignores a second copy of a reply.
        const bool isRedundant = message->reply ? kind == Choice::Kind::Copy
                                                : message->isDuplicated && std::any_of(m_inFlight.begin(), message, isTwin);
        if (!m_omitsRedundant || !isRedundant)
            choices.append(choice);
    }
    return choices;
}

/// -1 if the message is no longer in flight.
qsizetype Network::indexOf(const Choice &choice) const
{
    int which = choice.which;
    for (qsizetype i = 0; i < m_inFlight.size(); ++i) {
        if (m_inFlight[i].matches(choice) && which-- == 0)
            return i;
    }
    return -1;
}

std::optional<NetworkMessage> Network::apply(const Choice &choice)
{
    const qsizetype index = indexOf(choice);
    if (choice.kind == Choice::Kind::Arrival)
        return m_inFlight.takeAt(index);
    if (choice.kind == Choice::Kind::Copy) {
        m_inFlight[index].isDuplicated = true;
        const NetworkMessage copy = m_inFlight[index];
        m_inFlight.insert(index + 1, copy);
        m_log.record(eventOf(EventKind::MessageDoubled, copy));
    } else {
        const NetworkMessage message = m_inFlight.takeAt(index);
        Event lost = eventOf(message.reply ? EventKind::Replied : EventKind::RequestLost, message);
        lost.lost = true;
        m_log.record(lost);
    }
    return std::nullopt;
}

void Network::delay(const Choice &arrival)
{
    if (const qsizetype index = indexOf(arrival); index >= 0 && !m_inFlight[index].isDelayed) {
        m_inFlight[index].isDelayed = true;
        m_log.record(eventOf(EventKind::MessageHeld, m_inFlight[index]));
    }
}

Event Network::eventOf(EventKind kind, const NetworkMessage &message) const
{
    const Event now = m_log.event(kind);
    Event event = message.reply.value_or(now);
    event.kind = kind;
    event.ns = now.ns;
    event.labMs = now.labMs;
    event.client = message.attempt.client;
    event.tryNo = message.attempt.number;
    event.request = message.attempt.request;
    return event;
}

} // namespace retrylab
