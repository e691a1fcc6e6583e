// The clients of a Run, and the messages between them and the server.
#include "engine/run.h"

#include <algorithm>

namespace retrylab {

using namespace protocol;

void Run::send(int index)
{
    Client &client = m_clients[std::size_t(index)];
    const Experiment &experiment = m_timeline.experiment();
    purge();
    client.state = Client::State::Waiting;
    client.deadline = now() + experiment.policy.timeoutMs;
    --client.triesLeft;
    client.request = experiment.policy.asTry(client.asked, index, ++client.tryNo);
    if (!client.firstSent ||
        experiment.policy.retryAs == RetryAs::NewNumber) // Whoever makes a new number takes it for a new request.
        client.firstSent = Client::FirstSent{now(), clockSeconds()};
    const Try hand{index, client.number, client.tryNo, client.request, client.firstSent->seconds, client.follows};
    Event sent = event(EventKind::RequestSent);
    sent.client = index;
    sent.tryNo = hand.no;
    sent.request = hand.request;
    if (!client.request.hasSameKey(client.wish))
        sent.wish = client.wish;
    if (hand.isVeryFirst())
        sent.ms = experiment.firstTryDelayMs;
    say(sent);
    if (sent.ms > 0 || experiment.messages) {
        OnItsWay message; // GCC 14 wrongly reports the empty reply of an aggregate temporary as uninitialised.
        message.of = hand;
        message.arrival = now() + sent.ms;
        m_onTheWay.append(message);
        return;
    }
    m_queue.append(hand);
    assign();
}

void Run::patienceEnds(int index)
{
    Client &client = m_clients[std::size_t(index)];
    if (client.state == Client::State::BackingOff)
        return send(index);
    Event out = event(EventKind::ClientTimedOut);
    out.client = index;
    out.tryNo = client.tryNo;
    say(out);
    backOff(index);
}

/// Pauses before the next try, or gives up after the last.
void Run::backOff(int index, int atLeastMs)
{
    Client &client = m_clients[std::size_t(index)];
    const ClientPolicy &policy = m_timeline.experiment().policy;
    const bool left = client.triesLeft > 0;
    Event next = event(left ? EventKind::ClientBacksOff : EventKind::ClientGaveUp);
    next.client = index;
    next.tryNo = client.tryNo;
    if (left)
        next.ms = std::max<qint64>(policy.pauseMs(index, client.number, policy.tries - client.triesLeft), atLeastMs);
    if (const auto &after = m_timeline.experiment().retryAfterSeconds; left && after && client.tryNo == 1)
        next.ms = std::max<qint64>(client.firstSent->ms + *after * 1000 - now(), 0);
    client.state = left ? Client::State::BackingOff : Client::State::Done;
    client.deadline = now() + next.ms;
    say(next);
    if (!left)
        goOnToNextRequest(index);
}

void Run::goOnToNextRequest(int index)
{
    Client &client = m_clients[std::size_t(index)];
    const Experiment &experiment = m_timeline.experiment();
    if (client.state != Client::State::Done || client.number + 1 >= experiment.requestsEach)
        return;
    client.follows = client.asked.rid;
    client.asked = client.wish = experiment.requestOf(index, ++client.number);
    client.tryNo = 0;
    client.firstSent.reset();
    client.triesLeft = experiment.policy.tries;
    client.state = Client::State::Due;
}

/// What a worker says to its client, which may have its answer while the worker goes on.
void Run::answer(int index, const Answer &answer)
{
    Slot &slot = m_slots[std::size_t(index)];
    const Experiment &experiment = m_timeline.experiment();
    OnItsWay reply{*slot.hand, now(), event(EventKind::Replied, index)};
    reply.dies = slot.dies && !experiment.messages; // Else it may come long after that.
    reply.reply->request = slot.hand->request;
    reply.reply->reply = answer.reply;
    const bool isTaken = !answer.goesOn && diesNow(slot) && experiment.askAgain; // By the death, if its client will ask again.
    reply.reply->lost = isTaken && !isLate(reply) && m_clients[std::size_t(slot.hand->client)].triesLeft > 0;
    if (!slot.dies && !answer.goesOn)
        slot.hand.reset();
    slot.phase = answer.goesOn ? Slot::Phase::Running : Slot::Phase::Idle;
    if (experiment.messages && !reply.reply->lost)
        m_onTheWay.append(reply);
    else
        arrive(reply);
}

// ---- messages ----

/// The client does not wait for that any more.
bool Run::isLate(const OnItsWay &reply) const
{
    const Client &client = m_clients[std::size_t(reply.of.client)];
    return client.state == Client::State::Done || reply.of.request != client.request;
}

/// A request comes to the server, a reply to its client, unless it is lost.
void Run::arrive(const OnItsWay &message)
{
    if (!message.reply) {
        m_queue.append(message.of);
        assign();
        if (m_timeline.experiment().messages && !m_queue.isEmpty())
            say(eventOf(EventKind::RequestQueued, message));
        return;
    }
    Event replied = eventOf(EventKind::Replied, message);
    replied.late = isLate(message);
    say(replied);
    if (replied.late || replied.lost)
        return;
    const Reply reply = *replied.reply;
    Client &client = m_clients[std::size_t(message.of.client)];
    if (reply.isFinal()) {
        client.state = Client::State::Done;
        if (!message.dies) // Else it goes on when that is over.
            goOnToNextRequest(message.of.client);
    } else if (client.state == Client::State::Waiting && message.of.no == client.tryNo) {
        // Nothing was done: try again after the pause, if a try is left. An earlier try's refusal tells nothing new.
        // The server may know when asking again makes sense (as HTTP's Retry-After says); sooner is in vain.
        backOff(message.of.client, reply.retryAfterSeconds * 1000);
    }
}

/// Those on their way, each as a choice of this kind.
QList<Choice> Run::messages(Choice::Kind kind, bool held) const
{
    QList<Choice> choices;
    for (qsizetype i = 0; i < m_onTheWay.size(); ++i) {
        const OnItsWay &message = m_onTheWay[i];
        const auto before = m_onTheWay.first(i);
        Choice choice{kind, message.of.client, -1, message.reply.has_value()};
        choice.which = int(
            std::count_if(before.begin(), before.end(), [&choice](const OnItsWay &one) { return one.isOf(choice); }));
        if (message.isHeld != held || (kind == Choice::Kind::Copy && message.isDoubled))
            continue;
        // A search need not tell two of the same apart; and a second answer says nothing new.
        const bool isTwin = message.isDoubled && !message.reply &&
                            std::any_of(before.begin(), before.end(), [&](const OnItsWay &one) {
                                return one.isOf(choice) && one.of.no == message.of.no && one.isHeld == held;
                            });
        if (!m_keepsDecisions || !(isTwin || (kind == Choice::Kind::Copy && message.reply)))
            choices.append(choice);
    }
    return choices;
}

/// Where it is in m_onTheWay; -1: nowhere any more.
qsizetype Run::messageOf(const Choice &choice) const
{
    int which = choice.which;
    const auto at = std::find_if(m_onTheWay.begin(), m_onTheWay.end(),
                                 [&](const OnItsWay &message) { return message.isOf(choice) && which-- == 0; });
    return at == m_onTheWay.end() ? -1 : at - m_onTheWay.begin();
}

void Run::befall(const Choice &choice)
{
    const qsizetype at = messageOf(choice);
    if (choice.kind == Choice::Kind::Copy) {
        m_onTheWay[at].isDoubled = true;
        const OnItsWay copy = m_onTheWay[at];
        m_onTheWay.insert(at + 1, copy);
        return say(eventOf(EventKind::MessageDoubled, copy));
    }
    const OnItsWay message = m_onTheWay.takeAt(at);
    if (choice.kind == Choice::Kind::Arrival)
        return arrive(message);
    Event lost = eventOf(message.reply ? EventKind::Replied : EventKind::RequestLost, message);
    lost.lost = true;
    say(lost);
}

/// What becomes now of a message.
Event Run::eventOf(EventKind kind, const OnItsWay &message) const
{
    const Event now = m_clock.event(kind);
    Event event = message.reply.value_or(now);
    event.kind = kind;
    event.ns = now.ns;
    event.labMs = now.labMs;
    event.client = message.of.client;
    event.tryNo = message.of.no;
    event.request = message.of.request;
    return event;
}

void Run::holdBack(const Choice &arrival)
{
    if (const qsizetype at = messageOf(arrival); at >= 0 && !m_onTheWay[at].isHeld) {
        m_onTheWay[at].isHeld = true;
        say(eventOf(EventKind::MessageHeld, m_onTheWay[at]));
    }
    advance();
}

} // namespace retrylab
