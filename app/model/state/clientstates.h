#pragma once

#include "model/state/workerstatus.h"

namespace retrylab {

/// What each client has sent and received.
class ClientStates
{
public:
    struct Client
    {
        enum class State { Idle, Waiting, BackingOff, Answered, GaveUp };
        Request request; ///< The last one that it sent.
        State state = State::Idle;
        int tryNo = 0;
        std::optional<Reply> reply; ///< The last one that arrived in time.
        bool hasResult = false;     ///< Some attempt at its current request got a success reply.
        WorkerStatus by;            ///< The worker as it was when it sent that reply.
    };

    /// `sender` matters only if the event is a reply.
    void apply(const Event &event, const Experiment &experiment, const WorkerStatus &sender);
    const QList<Client> &all() const { return m_clients; }

private:
    Client &client(int number);

    QList<Client> m_clients;
};

} // namespace retrylab
