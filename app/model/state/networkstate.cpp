#include "model/state/networkstate.h"

#include <algorithm>

namespace retrylab {

namespace {

bool isMessageOf(const NetworkState::Message &message, const Event &event)
{
    return message.client == event.client && message.tryNo == event.tryNo && message.request == *event.request;
}

} // namespace

void NetworkState::apply(const Event &event, const Experiment &experiment, const WorkerStatus &worker, int operation)
{
    switch (event.kind) {
    case EventKind::RequestSent:
        m_messages.append({event.client, event.tryNo, *event.request, false, {}, false, operation});
        break;
    case EventKind::RequestReceived:
        if (!worker.relay)
            receive(event);
        break;
    case EventKind::RequestQueued:
        if (const qsizetype index = indexOf(event, false); index >= 0)
            m_queued.append(m_messages.takeAt(index));
        break;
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
        if (event.powerCut)
            m_queued.clear();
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
    qsizetype held = -1;
    for (qsizetype index = 0; index < m_messages.size(); ++index) {
        const Message &message = m_messages[index];
        if (message.isReply != isReply || !isMessageOf(message, event))
            continue;
        if (!message.isHeld)
            return index;
        held = held < 0 ? index : held;
    }
    return held;
}

void NetworkState::receive(const Event &event)
{
    const auto queued = std::ranges::find_if(m_queued, [&event](const Message &one) { return isMessageOf(one, event); });
    if (queued == m_queued.end())
        remove(event, false);
    else
        m_queued.erase(queued);
}

void NetworkState::remove(const Event &event, bool isReply)
{
    if (const qsizetype index = indexOf(event, isReply); index >= 0)
        m_messages.removeAt(index);
}

} // namespace retrylab
