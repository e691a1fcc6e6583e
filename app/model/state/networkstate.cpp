#include "model/state/networkstate.h"

namespace retrylab {

void NetworkState::apply(const Event &event, const Experiment &experiment, const WorkerStatus &worker, int operation)
{
    switch (event.kind) {
    case EventKind::RequestSent:
        m_messages.append({event.client, event.tryNo, *event.request, false, {}, false, operation});
        break;
    case EventKind::RequestReceived:
        if (!worker.relay)
            remove(event, false);
        break;
    case EventKind::RequestQueued:
    case EventKind::RequestLost: remove(event, false); break;
    case EventKind::Replied: remove(event, true); break;
    case EventKind::MessageHeld:
        if (const qsizetype index = indexOf(event, event.reply.has_value()); index >= 0)
            m_messages[index].isHeld = true;
        break;
    case EventKind::MessageDoubled:
        if (const qsizetype index = indexOf(event, event.reply.has_value()); index >= 0)
            m_messages.insert(index + 1, m_messages.value(index));
        break;
    case EventKind::Killed:
        if (event.powerCut && !experiment.messages) // Otherwise the queued requests have already arrived.
            m_messages.removeIf([](const Message &message) { return !message.isReply; });
        break;
    case EventKind::Failed:
        if (event.worker >= 0) // It reports the error instead of replying.
            m_messages.removeIf([&event](const Message &message) { return message.isReply && message.by.pid == event.pid; });
        break;
    default: break;
    }
}

const WorkerStatus *NetworkState::senderOf(const Event &event) const
{
    const qsizetype index = event.kind == EventKind::Replied ? indexOf(event, true) : -1;
    return index < 0 ? nullptr : &m_messages[index].by;
}

qsizetype NetworkState::indexOf(const Event &event, bool isReply) const
{
    const auto found = std::ranges::find_if(m_messages, [&](const Message &one) {
        return one.isReply == isReply && one.client == event.client && one.tryNo == event.tryNo && one.request == *event.request;
    });
    return found == m_messages.end() ? -1 : found - m_messages.begin();
}

void NetworkState::remove(const Event &event, bool isReply)
{
    if (const qsizetype index = indexOf(event, isReply); index >= 0)
        m_messages.removeAt(index);
}

} // namespace retrylab
