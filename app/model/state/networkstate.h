#pragma once

#include "model/state/workerstatus.h"

namespace retrylab {

/// The requests and replies that have been sent and have not arrived yet.
class NetworkState
{
public:
    struct Message
    {
        int client = -1;
        int tryNo = 0;
        Request request;
        bool isReply = false;
        WorkerStatus by;     ///< The worker as it was when it sent the reply.
        bool isHeld = false; ///< It is delayed until someone delivers it.
        int operation = -1;  ///< Of the request, if known. A long queue would be slow to look up after every event.
    };

    /// `worker` is the event's worker, and `operation` that of the request if the event sends one.
    void apply(const Event &event, const Experiment &experiment, const WorkerStatus &worker, int operation = -1);
    void sendReply(const WorkerStatus &sender) { m_messages.append({sender.client, sender.tryNo, sender.request, true, sender}); }

    /// In the order in which they were sent.
    const QList<Message> &messages() const { return m_messages; }
    /// The sender of the reply that this event delivers or loses. Null for other events.
    const WorkerStatus *senderOf(const Event &event) const;

private:
    /// Of several copies, one that is not delayed.
    qsizetype indexOf(const Event &event, bool isReply) const;
    void receive(const Event &event);
    void remove(const Event &event, bool isReply);

    QList<Message> m_messages;
    QList<Message> m_queued; ///< Requests that have arrived and wait for a worker. Their copies may still be in flight.
};

} // namespace retrylab
