#include "model/state/clientstates.h"

namespace retrylab {

void ClientStates::apply(const Event &event, const Experiment &experiment, const WorkerStatus &sender)
{
    switch (event.kind) {
    case EventKind::RunStarted:
        for (int i = 0; i < experiment.clients; ++i)
            client(i).request = experiment.requestOf(i);
        break;
    case EventKind::RequestSent: {
        Client &own = client(event.client);
        own.request = *event.request;
        own.state = Client::State::Waiting;
        own.tryNo = event.tryNo;
        own.hasResult &= event.tryNo > 1;
        break;
    }
    case EventKind::Replied: {
        if (event.lost || event.late)
            break;
        Client &own = client(event.client);
        own.reply = event.reply;
        own.by = sender;
        own.hasResult |= event.reply->acknowledges();
        if (event.reply->isFinal())
            own.state = Client::State::Answered;
        break;
    }
    case EventKind::ClientTimedOut:
    case EventKind::ClientBacksOff: client(event.client).state = Client::State::BackingOff; break;
    case EventKind::ClientGaveUp: client(event.client).state = Client::State::GaveUp; break;
    default: break;
    }
}

ClientStates::Client &ClientStates::client(int number)
{
    if (number >= m_clients.size())
        m_clients.resize(number + 1);
    return m_clients[number];
}

} // namespace retrylab
