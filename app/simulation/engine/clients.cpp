#include "simulation/engine/clients.h"

#include <algorithm>
#include <utility>

namespace retrylab {

namespace {

ClientState::FirstSent firstSending(const Timeline &run, int client)
{
    qint64 seconds = run.experiment().labSeconds;
    for (const Event &event : run.events()) {
        if (event.kind == EventKind::RequestSent && event.client == client)
            return {event.labMs, seconds + event.labMs / 1000};
        seconds += event.kind == EventKind::ClockMoved ? event.ms / 1000 : 0;
    }
    return {0, seconds};
}

} // namespace

void Clients::start()
{
    const Experiment &experiment = m_log.experiment();
    m_clients.resize(std::size_t(experiment.clients));
    for (int i = 0; i < count(); ++i) {
        ClientState &client = m_clients[std::size_t(i)];
        client.toSend = client.original = experiment.requestOf(i);
        client.attemptsLeft = experiment.policy.tries;
    }
}

void Clients::continueFrom(const Clients &other)
{
    m_clients = other.m_clients;
    m_ordersSent = other.m_ordersSent;
    m_nextToResume = other.m_nextToResume;
    m_isTrafficStopped = other.m_isTrafficStopped;
}

bool Clients::canStartRequest() const
{
    const Experiment &experiment = m_log.experiment();
    return !experiment.isTraffic() || (!m_isTrafficStopped && m_ordersSent < experiment.trafficRequests);
}

int Clients::due() const
{
    if (!canStartRequest())
        return -1;
    const auto found = std::ranges::find(m_clients, ClientState::Phase::Due, &ClientState::phase);
    return found == m_clients.end() ? -1 : int(found - m_clients.begin());
}

Attempt Clients::send(int index)
{
    ClientState &client = m_clients[std::size_t(index)];
    const Experiment &experiment = m_log.experiment();
    const LabClock &clock = m_log.clock();
    if (!experiment.isTraffic()) {
        client.serial = client.requestIndex * count() + index;
    } else if (client.attemptNumber == 0) {
        client.serial = m_ordersSent++;
        client.toSend = client.original = experiment.orderOf(index, client.serial);
    }
    client.phase = ClientState::Phase::Waiting;
    client.deadline = clock.now() + experiment.policy.timeoutMs;
    --client.attemptsLeft;
    client.hasGivenUp = false;
    client.lastSent = experiment.policy.asTry(client.toSend, index, ++client.attemptNumber);
    // A client that generates a new ID treats the retry as a new request.
    if (!client.firstSent || experiment.policy.retryAs == RetryAs::NewNumber)
        client.firstSent = ClientState::FirstSent{clock.now(), clock.seconds()};
    Attempt attempt{index,           client.requestIndex,       client.attemptNumber,
                    client.lastSent, client.firstSent->seconds, client.previousRid,
                    client.serial};
    Event sent = m_log.event(EventKind::RequestSent);
    sent.client = index;
    sent.tryNo = attempt.number;
    sent.request = attempt.request;
    if (!client.lastSent.hasSameKey(client.original))
        sent.wish = client.original;
    if (attempt.isVeryFirst())
        sent.ms = experiment.firstTryDelayMs;
    m_log.record(sent);
    return attempt;
}

void Clients::timeOut(int index)
{
    Event timedOut = m_log.event(EventKind::ClientTimedOut);
    timedOut.client = index;
    timedOut.tryNo = (*this)[index].attemptNumber;
    m_log.record(timedOut);
    backOff(index, std::max(m_log.clock().now(), (*this)[index].deadline)); // An early timeout does not hasten the retry.
}

/// Waits before the next attempt, or gives up after the last.
void Clients::backOff(int index, qint64 fromMs, int minimumMs)
{
    ClientState &client = m_clients[std::size_t(index)];
    const Experiment &experiment = m_log.experiment();
    const ClientPolicy &policy = experiment.policy;
    const bool retries = client.attemptsLeft > 0;
    Event next = m_log.event(retries ? EventKind::ClientBacksOff : EventKind::ClientGaveUp);
    next.client = index;
    next.tryNo = client.attemptNumber;
    if (retries && experiment.retryAfterSeconds && client.attemptNumber == 1)
        next.ms = std::max<qint64>(client.firstSent->ms + *experiment.retryAfterSeconds * 1000 - fromMs, 0);
    else if (retries)
        next.ms = std::max<qint64>(policy.pauseMs(index, client.requestIndex, policy.tries - client.attemptsLeft), minimumMs);
    client.phase = retries ? ClientState::Phase::BackingOff : ClientState::Phase::Done;
    client.deadline = fromMs + next.ms;
    client.hasGivenUp = !retries;
    m_log.record(next);
    if (!retries)
        startNextRequest(index);
}

bool Clients::isLate(const Attempt &attempt) const
{
    const ClientState &client = (*this)[attempt.client];
    // Only a client with a timer waits. One that is due has moved on, although lastSent is still its previous request.
    return !client.hasTimer() || attempt.request != client.lastSent;
}

void Clients::receive(const Attempt &attempt, Event replied, bool staysOnRequest)
{
    replied.late = isLate(attempt);
    m_log.record(replied);
    if (replied.late || replied.lost)
        return;
    ClientState &client = m_clients[std::size_t(attempt.client)];
    if (replied.reply->isFinal()) {
        client.phase = ClientState::Phase::Done;
        if (!staysOnRequest)
            startNextRequest(attempt.client);
    } else if (client.phase == ClientState::Phase::Waiting && attempt.number == client.attemptNumber) {
        // The current attempt was refused. Wait at least as long as the server asks, as with HTTP's Retry-After.
        backOff(attempt.client, m_log.clock().now(), replied.reply->retryAfterSeconds * 1000);
    }
}

void Clients::startNextRequest(int index)
{
    ClientState &client = m_clients[std::size_t(index)];
    const Experiment &experiment = m_log.experiment();
    if (client.phase != ClientState::Phase::Done ||
        (!experiment.isTraffic() && client.requestIndex + 1 >= experiment.requestsEach))
        return;
    client.previousRid = client.toSend.rid;
    client.attemptsOfFirst = client.attemptsOfFirst.value_or(client.attemptNumber);
    client.toSend = client.original = experiment.requestOf(index, ++client.requestIndex); // In traffic, send() decides.
    client.attemptNumber = 0;
    client.firstSent.reset();
    client.attemptsLeft = experiment.policy.tries;
    client.phase = ClientState::Phase::Due;
}

void Clients::retryAll(const Request &request)
{
    Experiment scoped = m_log.experiment();
    scoped.request = request;
    for (int i = 0; i < count(); ++i) {
        ClientState &client = m_clients[std::size_t(i)];
        if (const std::optional<int> attempts = std::exchange(client.attemptsOfFirst, std::nullopt)) {
            // It returns to its first request, which keeps its age and is based on no earlier value.
            client.attemptNumber = *attempts;
            client.toSend = client.original = m_log.experiment().requestOf(i);
            client.previousRid.clear();
            client.firstSent = firstSending(m_log.timeline(), i);
        }
        const Request next = scoped.requestOf(i);
        if (!next.hasSameKey(client.toSend)) {
            client.firstSent.reset();
            client.previousRid = client.toSend.rid;
        }
        client.toSend = next;
        client.attemptsLeft = scoped.policy.tries;
        client.phase = ClientState::Phase::Due;
    }
}

bool Clients::resumeNext()
{
    while (m_nextToResume < count()) {
        if (ClientState &client = m_clients[std::size_t(m_nextToResume++)]; client.hasGivenUp) {
            client.attemptsLeft = kFinalAttempts;
            client.phase = ClientState::Phase::Due;
            return true;
        }
    }
    return false;
}

int Clients::attemptLimit(int index) const
{
    const int limit = m_log.experiment().policy.tries;
    return index < m_nextToResume ? std::max(limit, kFinalAttempts) : limit;
}

} // namespace retrylab
