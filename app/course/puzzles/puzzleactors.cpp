#include "course/puzzles/puzzleactors.h"

#include "support/i18n/contexts.h"
#include "support/i18n/duration.h"
#include "support/i18n/ordinal.h"
#include "trace/tracecaptions.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

PuzzleMove transitionMove(Choice::Kind kind, int index)
{
    return {PuzzleMove::Kind::Transition, {kind, index}};
}

QString withCapital(const QString &name)
{
    return name.left(1).toUpper() + name.mid(1);
}

/// The events that added the requests which have reached the server and have no worker yet.
QList<Event> queuedRequests(const Experiment &experiment, const QList<Event> &events)
{
    const EventKind arrival = experiment.messages ? EventKind::RequestQueued : EventKind::RequestSent;
    QList<Event> queue;
    for (const Event &event : events) {
        const auto isSameAttempt = [&event](const Event &queued) {
            return queued.client == event.client && queued.tryNo == event.tryNo && *queued.request == *event.request;
        };
        if (event.kind == arrival && event.labMs + event.ms <= events.constLast().labMs) {
            queue << event;
        } else if (event.kind == EventKind::Killed && event.powerCut) {
            queue.clear();
        } else if (event.kind == EventKind::RequestReceived) {
            if (const auto taken = std::ranges::find_if(queue, isSameAttempt); taken != queue.end())
                queue.removeAt(taken - queue.begin());
        }
    }
    return queue;
}

class ActorList
{
public:
    ActorList(const Puzzle &puzzle, const PuzzleState &state, const QList<Event> &events)
        : m_puzzle(puzzle), m_state(state), m_now(state.moment), m_experiment(m_now.experiment()),
          m_queue(queuedRequests(m_experiment, events))
    {
    }

    QList<PuzzleActor> all() const
    {
        QList<PuzzleActor> actors;
        for (int index = 0; index < m_now.workers().size(); ++index) {
            if (m_now.workers()[index].phase != WorkerStatus::Phase::Dead)
                actors << process(index);
        }
        for (const Event &queued : m_queue)
            actors << queuedRequest(queued);
        for (int index = 0; index < m_now.clients().size(); ++index)
            actors << client(index);
        for (const PuzzleOffer &offer : m_state.offers) {
            if (offer.move.is(Choice::Kind::Arrival))
                actors << message(offer.move.choice);
        }
        return actors + environment();
    }

private:
    /// Names the client and the request only if there are several.
    QString attemptName(int sender, int tryNo, const Request &request) const
    {
        QStringList parts;
        if (m_experiment.clients > 1)
            parts << clientName(m_experiment, sender);
        if (m_experiment.requestsEach > 1)
            parts << request.rid;
        parts
            << (m_experiment.design.isQueue() ? LessonText::tr("delivery %1") : LessonText::tr("attempt %1")).arg(ordinal(tryNo));
        return parts.join(u", ");
    }

    QString lockWait() const
    {
        for (int index = 0; index < m_now.workers().size(); ++index) {
            const WorkerStatus &other = m_now.workers()[index];
            if (other.txn == protocol::TxnState::Write && other.phase == WorkerStatus::Phase::AtStep)
                return LessonText::tr("waits for the write lock, which %1 holds").arg(puzzleProcessName(m_now, index));
        }
        return LessonText::tr("waits for another connection to release its lock");
    }

    /// A blocked worker keeps its phase until its next step, even if the lock has been released.
    PuzzleActor process(int index) const
    {
        const WorkerStatus &worker = m_now.workers()[index];
        const PuzzleMove step = transitionMove(Choice::Kind::Step, index);
        PuzzleActor actor{withCapital(puzzleProcessName(m_now, index)), LessonText::tr("idle")};
        actor.isBlocked = worker.phase == WorkerStatus::Phase::Blocked && !m_state.offerOf(step) && !m_state.isWon;
        if (worker.isWorking()) {
            QStringList parts;
            if (!worker.relay)
                parts << attemptName(worker.client, worker.tryNo, worker.request);
            if (actor.isBlocked)
                parts << lockWait();
            else if (const QList<Step> &steps = m_now.stepsOf(worker); worker.step >= 0 && worker.step < steps.size())
                parts << LessonText::tr("next: %1").arg(stepLine(m_experiment.design, steps[worker.step]));
            actor.status = parts.join(u" · ");
        }
        const QString stepText = index < 9 ? LessonText::tr("Step (%1)").arg(index + 1) : LessonText::tr("Step");
        const bool cutsPower = m_experiment.fault.cutsPower() && !m_now.cut();
        actor.actions = {{transitionMove(Choice::Kind::Lock, index), LessonText::tr("Time out")},
                         {step, stepText, true},
                         {transitionMove(Choice::Kind::Kill, index),
                          cutsPower ? LessonText::tr("Cut the power") : LessonText::tr("Kill"),
                          m_puzzle.task.means.contains(FaultKind::Kill)}};
        return actor;
    }

    PuzzleActor queuedRequest(const Event &queued) const
    {
        const QString text = m_experiment.design.isQueue() ? LessonText::tr("waits for a free consumer (%1 of %1 busy)")
                                                           : LessonText::tr("waits for a free worker (%1 of %1 busy)");
        return {withCapital(attemptName(queued.client, queued.tryNo, *queued.request)), text.arg(m_experiment.workers), {}, true};
    }

    /// Where the current attempt of a waiting client is.
    QString awaitedReply(int index, const Moment::Client &sender) const
    {
        const auto isCurrent = [&](const auto &attempt) {
            return attempt.client == index && attempt.tryNo == sender.tryNo && attempt.request == sender.request;
        };
        for (const Moment::OnItsWay &sent : m_now.onTheWay()) {
            if (sent.isReply && isCurrent(sent))
                return LessonText::tr("waits; the reply is in the network");
        }
        for (int worker = 0; worker < m_now.workers().size(); ++worker) {
            const WorkerStatus &status = m_now.workers()[worker];
            const bool hasReplied = m_now.hasDone(status, [](Step step) { return step == Step::Reply; });
            if (status.isWorking() && isCurrent(status) && !hasReplied)
                return LessonText::tr("waits for %1").arg(puzzleProcessName(m_now, worker));
        }
        if (std::ranges::any_of(m_queue, [&](const Event &one) { return one.client == index && one.tryNo == sender.tryNo; }))
            return LessonText::tr("waits for a reply");
        if (std::ranges::any_of(m_now.onTheWay(), isCurrent))
            return LessonText::tr("waits; the request is in the network");
        return LessonText::tr("waits for its timeout; this attempt will get no reply");
    }

    /// A timeout does not mean that the attempt failed: it may have been committed.
    QString clientStatus(int index, const Moment::Client &sender) const
    {
        using State = Moment::Client::State;
        const QString attempt = (m_experiment.design.isQueue() ? LessonText::tr("delivery %1 of %2")
                                                               : LessonText::tr("attempt %1 of %2"))
                                    .arg(sender.tryNo)
                                    .arg(m_experiment.policy.tries) +
                                u" · "_s;
        switch (sender.state) {
        case State::Idle: return LessonText::tr("idle");
        case State::Waiting: return attempt + awaitedReply(index, sender);
        case State::Answered:
            return LessonText::tr("received %1").arg(replyCaption(m_experiment, sender.reply.value_or(Reply())));
        case State::GaveUp: return attempt + LessonText::tr("gave up");
        case State::BackingOff: break;
        }
        if (sender.reply && sender.by.tryNo == sender.tryNo && !sender.reply->acknowledges())
            return attempt + LessonText::tr("received %1; waits to retry").arg(replyWord(sender.reply->kind));
        return attempt + LessonText::tr("timed out, outcome unknown; waits to retry");
    }

    PuzzleActor client(int index) const
    {
        const Moment::Client &sender = m_now.clients()[index];
        PuzzleActor actor{withCapital(clientName(m_experiment, index)), clientStatus(index, sender)};
        const PuzzleMove timer = transitionMove(Choice::Kind::Client, index);
        const bool isWaiting = sender.state == Moment::Client::State::Waiting;
        if (!delaysMessage(timer))
            actor.actions.append({timer, isWaiting ? LessonText::tr("Time out") : LessonText::tr("Retry")});
        return actor;
    }

    bool delaysMessage(const PuzzleMove &timer) const
    {
        const PuzzleOffer *offer = m_state.offerOf(timer);
        return offer && offer->decision == FaultKind::Messages;
    }

    PuzzleActor message(const Choice &arrival) const
    {
        QList<Moment::OnItsWay> alike = m_now.onTheWay();
        alike.removeIf(
            [&](const Moment::OnItsWay &one) { return one.client != arrival.index || one.isReply != arrival.ofReply; });
        const Moment::OnItsWay sent = alike.value(arrival.which);
        const QString attempt = sent.tryNo > 0 ? attemptName(arrival.index, sent.tryNo, sent.request) : QString();
        PuzzleActor actor{(arrival.ofReply ? LessonText::tr("Reply in the network") : LessonText::tr("Request in the network")),
                          attempt};
        for (const auto &[kind, text] : {std::pair(Choice::Kind::Arrival, LessonText::tr("Deliver")),
                                         {Choice::Kind::Loss, LessonText::tr("Drop")},
                                         {Choice::Kind::Copy, LessonText::tr("Duplicate")}}) {
            PuzzleMove move{PuzzleMove::Kind::Transition, arrival};
            move.choice.kind = kind;
            actor.actions.append({move, text});
        }
        const PuzzleMove timer = transitionMove(Choice::Kind::Client, arrival.index);
        const Moment::Client sender = m_now.clients().value(arrival.index);
        if (delaysMessage(timer) && sent.tryNo == sender.tryNo && sent.request == sender.request)
            actor.actions.append({timer, LessonText::tr("Delay")});
        return actor;
    }

    QString clockStatus() const
    {
        QString time = LessonText::tr("%1 since the start").arg(durationText(m_state.clockMs));
        const qint64 lease = m_experiment.design.leaseSeconds;
        for (const Moment::Record &record : m_now.records()) {
            if (lease == 0 || record.row.result)
                continue;
            const qint64 expiryMs = (record.row.storedAt - m_puzzle.given.labSeconds + lease) * 1000;
            const QString expiry = m_state.clockMs < expiryMs ? LessonText::tr("the lease expires at %1")
                                                              : LessonText::tr("the lease expired at %1");
            return time + u" · "_s + expiry.arg(durationText(expiryMs));
        }
        return time;
    }

    QList<PuzzleActor> environment() const
    {
        using Kind = PuzzleMove::Kind;
        const Task &task = m_puzzle.task;
        QList<PuzzleActor> actors;
        PuzzleActor clock{LessonText::tr("Clock"), clockStatus()};
        if (m_experiment.keepSeconds && task.means.contains(FaultKind::Clock)) {
            const QString text = LessonText::tr("Advance by %1").arg(durationText(*m_experiment.keepSeconds * 1000));
            clock.actions.append({{Kind::AdvanceClock}, text, true});
        }
        if (!clock.actions.isEmpty() || m_experiment.design.leaseSeconds > 0)
            actors << clock;
        PuzzleActor others{LessonText::tr("Other moves"), {}};
        if (task.means.contains(FaultKind::Deletion))
            others.actions.append({{Kind::DeleteRecords}, LessonText::tr("Delete the records"), true});
        if (task.resends && !(others.actions.isEmpty() && clock.actions.isEmpty()))
            others.actions.append({{Kind::Resend}, LessonText::tr("Send again"), true});
        if (task.means.contains(FaultKind::Clients))
            others.actions.append({{Kind::AddClient}, LessonText::tr("Add a client"), true});
        if (!others.actions.isEmpty())
            actors << others;
        return actors;
    }

    const Puzzle &m_puzzle;
    const PuzzleState &m_state;
    const Moment &m_now;
    const Experiment &m_experiment;
    QList<Event> m_queue;
};

} // namespace

QList<PuzzleActor> puzzleActors(const Puzzle &puzzle, const PuzzleState &state, const QList<Event> &events)
{
    return ActorList(puzzle, state, events).all();
}

int puzzleProcessNumber(const Moment &moment, int index)
{
    if (!moment.workers().value(index).relay)
        return index + 1;
    return int(std::ranges::count_if(moment.workers().first(index + 1), &WorkerStatus::relay));
}

QString puzzleProcessName(const Moment &moment, int index)
{
    const bool isRelay = moment.workers().value(index).relay;
    if (isRelay && moment.experiment().relays > 1)
        return TimelineText::tr("relay %1").arg(puzzleProcessNumber(moment, index));
    return processName(moment.experiment(), index, isRelay);
}

} // namespace retrylab
