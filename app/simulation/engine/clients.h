#pragma once

#include "simulation/engine/attempt.h"
#include "simulation/engine/eventlog.h"

#include <vector>

namespace retrylab {

struct ClientState
{
    enum class Phase { Due, Waiting, BackingOff, Done };
    struct FirstSent
    {
        qint64 ms = 0;
        qint64 seconds = 0;
    };

    Phase phase = Phase::Due;
    Request toSend; ///< The retry policy may alter it for each attempt.
    Request lastSent;
    Request original; ///< The request under the key that the client first used for it.
    QString previousRid;
    int requestIndex = 0;
    int serial = 0; ///< See Attempt.
    int attemptNumber = 0;
    std::optional<int> attemptsOfFirst; ///< Of its first request, while it is on a later one.
    int attemptsLeft = 0;
    bool hasGivenUp = false; ///< On its latest request.
    qint64 deadline = 0;     ///< On the lab clock, while Waiting or BackingOff.
    std::optional<FirstSent> firstSent;

    bool hasTimer() const { return phase == Phase::Waiting || phase == Phase::BackingOff; }
};

/// The simulated clients: timeouts, retries and exponential backoff. The caller transports their messages.
class Clients
{
public:
    /// Independent of the client's own limit. The first attempt may only learn how long a lease lasts.
    static constexpr int kFinalAttempts = 3;

    explicit Clients(EventLog &log) : m_log(log) {}

    /// Creates the experiment's clients, all due to send.
    void start();
    void continueFrom(const Clients &other);
    /// Traffic sends no new request from now on. Those under way are still retried.
    void stopTraffic() { m_isTrafficStopped = true; }
    bool canStartRequest() const;
    int count() const { return int(m_clients.size()); }
    const ClientState &operator[](int index) const { return m_clients[std::size_t(index)]; }
    /// The first client that is due to send, or -1.
    int due() const;

    Attempt send(int index);
    void timeOut(int index);
    /// Whether the client no longer waits for a reply to this attempt.
    bool isLate(const Attempt &attempt) const;
    /// Records a Replied event and reacts to it. With staysOnRequest, the caller calls startNextRequest() later.
    void receive(const Attempt &attempt, Event replied, bool staysOnRequest);
    /// Does nothing unless the client has finished its request and has another one.
    void startNextRequest(int index);
    /// Makes every client send this request now, in its own scope, as the next attempt of its first request.
    void retryAll(const Request &request);
    /// Gives the next client that has given up kFinalAttempts more attempts, once. Returns false if no client is left.
    bool resumeNext();
    /// The most attempts that this client can have left.
    int attemptLimit(int index) const;

private:
    void backOff(int index, qint64 fromMs, int minimumMs = 0);

    EventLog &m_log;
    std::vector<ClientState> m_clients;
    int m_ordersSent = 0; ///< In traffic.
    int m_nextToResume = 0;
    bool m_isTrafficStopped = false;
};

} // namespace retrylab
