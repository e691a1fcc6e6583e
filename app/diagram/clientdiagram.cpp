#include "diagram/clientdiagram.h"

#include "support/i18n/contexts.h"
#include "support/i18n/duration.h"
#include "support/i18n/ordinal.h"
#include "trace/tracecaptions.h"

#include <algorithm>

namespace retrylab {

namespace {

constexpr qsizetype kMaxMessageText = 16;

/// The events of a client's current attempt. Each is null until it has happened.
struct CurrentAttempt
{
    const Event *sent = nullptr;
    const Event *received = nullptr;
    const Event *lost = nullptr;
    const Event *replied = nullptr;
    const Event *timedOut = nullptr;
    const Event *backoff = nullptr;
};

CurrentAttempt currentAttempt(const DiagramSource &source, int client)
{
    const Moment::Client &own = source.now.clients()[client];
    CurrentAttempt attempt;
    if (own.state == Moment::Client::State::Idle)
        return attempt;
    for (auto event = source.events.rbegin(); event != source.events.rend() && !attempt.sent; ++event) {
        if (event->client != client || event->tryNo != own.tryNo || (event->request && *event->request != own.request))
            continue;
        switch (event->kind) {
        case EventKind::RequestSent: attempt.sent = &*event; break;
        case EventKind::RequestReceived: attempt.received = &*event; break;
        case EventKind::RequestLost: attempt.lost = &*event; break;
        case EventKind::ClientTimedOut: attempt.timedOut = &*event; break;
        case EventKind::ClientBacksOff: attempt.backoff = &*event; break;
        case EventKind::Replied: // Of several copies, the first that has arrived.
            if (!attempt.replied || !event->lost)
                attempt.replied = &*event;
            break;
        default: break;
        }
    }
    return attempt;
}

class ClientDescriber
{
public:
    ClientDescriber(const DiagramSource &source, int number)
        : m_source(source), m_run(source.now.experiment()), m_number(number), m_own(source.now.clients()[number]),
          m_attempt(currentAttempt(source, number))
    {
    }

    DiagramClient describe() const
    {
        const bool hasResult = m_own.state == DiagramClient::State::Answered && m_own.reply->acknowledges();
        return {m_number, m_own.state, hasResult, clientName(m_run, m_number), status(), note(), messages()};
    }

private:
    using State = DiagramMessage::State;

    bool isQueue() const { return m_run.design.isQueue(); }
    qint64 nowMs() const { return m_source.events.back().labMs; }
    qsizetype indexOf(const Event *event) const { return event - m_source.events.data(); }

    QString status() const
    {
        switch (m_own.state) {
        case DiagramClient::State::Idle: return TimelineText::tr("idle");
        case DiagramClient::State::Waiting: return TimelineText::tr("waiting");
        case DiagramClient::State::Answered: return replyCaption(m_run, *m_own.reply);
        case DiagramClient::State::GaveUp: return TimelineText::tr("gave up");
        case DiagramClient::State::BackingOff: break;
        }
        if (!m_attempt.timedOut && m_own.reply)
            return replyCaption(m_run, *m_own.reply);
        return isQueue() ? TimelineText::tr("no ack") : TimelineText::tr("no reply");
    }

    QString note() const
    {
        if (m_own.state == DiagramClient::State::BackingOff && m_attempt.backoff) {
            const qint64 leftMs = m_attempt.backoff->labMs + m_attempt.backoff->ms - nowMs();
            return leftMs > 0 ? TimelineText::tr("retry in %1").arg(durationText(leftMs)) : TimelineText::tr("about to retry");
        }
        if (m_own.tryNo < 2)
            return {};
        return (isQueue() ? TimelineText::tr("delivery %1") : TimelineText::tr("attempt %1")).arg(ordinal(m_own.tryNo));
    }

    DiagramMessage message(State state, bool isReply, int tryNo, const Request &request) const
    {
        const QString reply = isQueue() ? TimelineText::tr("ack") : TimelineText::tr("reply");
        return {state, isReply, m_number, tryNo, request.rid, isReply ? reply : inOneLine(request.rid, kMaxMessageText)};
    }

    /// Unless messages take turns, a request arrives as soon as it is due, and then waits for a worker.
    State stateOf(const Moment::OnItsWay &sent) const
    {
        if (sent.isHeld)
            return State::Delayed;
        if (sent.isReply)
            return State::InFlight;
        if (sent.tryNo == 1 && nowMs() < m_run.firstTryDelayMs && sent.request == m_run.requestOf(m_number))
            return State::Delayed;
        const auto isStart = [](const Event &event) { return event.kind == EventKind::WorkerStarted; };
        const bool isJustSent = isCurrent(sent) &&
                                std::ranges::all_of(m_source.events.subspan(std::size_t(indexOf(m_attempt.sent) + 1)), isStart);
        return m_run.messages || isJustSent ? State::InFlight : State::Queued;
    }

    bool isCurrent(const Moment::OnItsWay &sent) const
    {
        return m_attempt.sent && sent.tryNo == m_own.tryNo && sent.request == m_own.request;
    }

    int workerOf(const WorkerStatus &sender) const
    {
        const QList<WorkerStatus> &workers = m_source.now.workers();
        const auto found = std::ranges::find(workers, sender.pid, &WorkerStatus::pid);
        return found == workers.end() ? -1 : int(found - workers.begin());
    }

    QList<DiagramMessage> inFlight(bool isReply) const
    {
        QList<DiagramMessage> messages;
        for (const Moment::OnItsWay &sent : m_source.now.onTheWay()) {
            if (sent.client != m_number || sent.isReply != isReply)
                continue;
            DiagramMessage shown = message(stateOf(sent), isReply, sent.tryNo, sent.request);
            shown.which = int(messages.size());
            shown.worker = isReply ? workerOf(sent.by) : -1;
            const bool hasArrived = shown.state == State::Queued && isCurrent(sent);
            shown.position = hasArrived ? indexOf(m_attempt.sent) + 1 : qsizetype(m_source.events.size());
            messages << shown;
        }
        return messages;
    }

    /// The current request, once it is no longer in flight.
    DiagramMessage pastRequest() const
    {
        DiagramMessage request = message(m_attempt.lost ? State::Lost : State::Queued, false, m_own.tryNo, m_own.request);
        request.position = indexOf(m_attempt.sent) + 1;
        if (m_attempt.received) {
            request.state = State::Arrived;
            request.worker = m_attempt.received->worker;
        }
        return request;
    }

    DiagramMessage pastReply() const
    {
        const Event &replied = *m_attempt.replied;
        DiagramMessage reply = message(replied.lost ? State::Lost : State::Arrived, true, m_own.tryNo, m_own.request);
        reply.text = replyCaption(m_run, *replied.reply);
        reply.worker = replied.worker;
        reply.position = indexOf(&replied);
        return reply;
    }

    QList<DiagramMessage> messages() const
    {
        QList<DiagramMessage> messages = inFlight(false);
        const auto isOfAttempt = [this](const DiagramMessage &one) {
            return one.tryNo == m_own.tryNo && one.rid == m_own.request.rid;
        };
        if (m_attempt.sent && (m_attempt.received || std::ranges::none_of(messages, isOfAttempt)))
            messages << pastRequest();
        if (m_attempt.replied)
            messages << pastReply();
        return messages + inFlight(true);
    }

    const DiagramSource &m_source;
    const Experiment &m_run;
    int m_number;
    const Moment::Client &m_own;
    CurrentAttempt m_attempt;
};

QString clientSummary(const SystemDiagram &diagram, const Moment &now)
{
    const QList<Moment::Client> &clients = now.clients();
    if (clients.size() == 1)
        return TimelineText::tr("%1: %2").arg(diagram.clients[0].name, diagram.clients[0].status);
    const auto answered = std::ranges::count(clients, Moment::Client::State::Answered, &Moment::Client::state);
    return TimelineText::tr("%1 of %2 have a reply").arg(answered).arg(clients.size());
}

} // namespace

void addClients(SystemDiagram &diagram, const DiagramSource &source)
{
    const int count = int(source.now.clients().size()), shown = std::min(count, SystemDiagram::maxClients);
    for (int place = 0; place < shown; ++place) {
        const bool isForSelected = place == shown - 1 && source.selectedClient > place && source.selectedClient < count;
        diagram.clients << ClientDescriber(source, isForSelected ? source.selectedClient : place).describe();
    }
    diagram.otherClients = count - shown;
    diagram.clientSummary = clientSummary(diagram, source.now);
}

QList<DiagramMessage> messagesKnownTo(const DiagramClient &client)
{
    QList<DiagramMessage> known;
    for (const DiagramMessage &message : client.messages) {
        if (message.isReply && message.state != DiagramMessage::State::Arrived)
            continue;
        if (!known.isEmpty() && known.constLast().isReply == message.isReply) {
            if (known.constLast().tryNo > message.tryNo)
                continue;
            known.removeLast();
        }
        known.append({DiagramMessage::State::Arrived, message.isReply, message.client, message.tryNo, message.rid, message.text});
    }
    return known;
}

} // namespace retrylab
