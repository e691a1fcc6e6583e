#include "narration/turndescription.h"

#include "narration/eventtext.h"

#include <algorithm>

namespace retrylab {

QString TurnDescription::clientTurn(const Choice &choice, bool timesOut)
{
    switch (choice.kind) {
    case Choice::Kind::Arrival: return choice.ofReply ? tr("reply to client %1 arrives") : tr("request from client %1 arrives");
    case Choice::Kind::Loss:
        return choice.ofReply ? tr("reply to client %1 is dropped") : tr("request from client %1 is dropped");
    case Choice::Kind::Copy:
        return choice.ofReply ? tr("reply to client %1 is duplicated") : tr("request from client %1 is duplicated");
    default: return timesOut ? tr("client %1 times out") : tr("client %1 retries");
    }
}

QString TurnDescription::queueTurn(const Choice &choice, bool timesOut)
{
    switch (choice.kind) {
    case Choice::Kind::Arrival: return choice.ofReply ? tr("ack to queue %1 arrives") : tr("message from queue %1 arrives");
    case Choice::Kind::Loss: return choice.ofReply ? tr("ack to queue %1 is dropped") : tr("message from queue %1 is dropped");
    case Choice::Kind::Copy:
        return choice.ofReply ? tr("ack to queue %1 is duplicated") : tr("message from queue %1 is duplicated");
    default: return timesOut ? tr("queue %1 times out") : tr("queue %1 redelivers");
    }
}

QString TurnDescription::harmDoneBy(const Moment &now)
{
    if (!now.assessment().repetitions().isEmpty())
        return verdictWord(Verdict::Duplicate);
    return now.assessment().hasJustOverwrittenValue() ? tr("overwrites a newer value") : QString();
}

TurnDescription TurnDescription::of(const Choice &choice, const Moment &before, std::span<const Event> events,
                                    const Experiment &experiment)
{
    TurnDescription turn;
    const bool isClient = choice.isOfClient();
    const WorkerStatus worker = isClient ? WorkerStatus() : before.workers().value(choice.index);
    if (!isClient) {
        const QList<Step> &steps = before.stepsOf(worker);
        if (worker.step >= 0 && worker.step < steps.size())
            turn.what = stepLine(experiment.design, steps[worker.step]);
    }
    switch (choice.kind) {
    case Choice::Kind::Step:
        if (worker.phase == WorkerStatus::Phase::Blocked)
            turn.result = tr("still waiting for the lock"); // Replaced below if the step completed.
        break;
    case Choice::Kind::Kill:
        if (turn.what.isEmpty())
            turn.what = tr("killed"); // The worker had already replied.
        else
            turn.result = worker.op >= 0 ? tr("killed mid-step, before file operation %1").arg(worker.op + 1)
                                         : tr("killed just before");
        turn.tone = Tone::Bad;
        break;
    case Choice::Kind::Client:
    case Choice::Kind::Arrival:
    case Choice::Kind::Loss:
    case Choice::Kind::Copy: {
        const bool timesOut = before.clients().value(choice.index).state == Moment::Client::State::Waiting;
        turn.what = (experiment.design.isQueue() ? queueTurn(choice, timesOut) : clientTurn(choice, timesOut))
                        .arg(choice.index + 1);
        if (const auto named = std::ranges::find_if(events, [](const Event &event) { return event.request.has_value(); });
            named != events.end() && experiment.requestsEach > 1)
            turn.result = inOneLine(named->request->rid);
        if (choice.kind == Choice::Kind::Loss)
            turn.tone = Tone::Bad;
        else if (choice.kind == Choice::Kind::Copy)
            turn.tone = Tone::Warn;
        break;
    }
    case Choice::Kind::Lock:
        turn.result = tr("lock wait times out");
        turn.tone = Tone::Warn;
        break;
    }
    QString service, harm;
    Moment now = before;
    for (const Event &event : events) {
        now.apply(event);
        harm = harm.isEmpty() ? harmDoneBy(now) : harm;
        if (event.kind == EventKind::ServiceEnded && event.call) // The service may have performed the call before it crashed.
            service = event.outside ? tr("done, but the service crashed before replying") : tr("not done: the service crashed");
        if (event.kind != EventKind::StepReached && event.kind != EventKind::FilesSeen)
            turn.details << describe(event, experiment);
        if (isClient || event.worker != choice.index)
            continue;
        if (event.kind == EventKind::FileOpReached) {
            turn.result = tr("started, up to file operation %1").arg(event.op + 1);
        } else if (event.kind == EventKind::StepBlocked) {
            turn.result = tr("waiting for the lock");
            turn.tone = Tone::Warn;
        } else if (event.kind == EventKind::StepDone) {
            const protocol::StepDone &facts = *event.facts;
            if (!facts.error.isEmpty()) {
                turn.result = !service.isEmpty() ? service : facts.rolledBack ? tr("failed, rolled back") : tr("failed");
                turn.tone = Tone::Bad;
            } else if (facts.found) {
                turn.result = *facts.found ? tr("found") : tr("no record");
            } else if (facts.job) {
                turn.result = tr("job %1").arg(*facts.job);
            } else if (choice.kind == Choice::Kind::Step) {
                turn.result.clear();
            }
            if (event.changes && !event.changes->rows.isEmpty())
                turn.tone = Tone::Good; // The step committed rows.
        } else if (event.kind == EventKind::Replied) {
            const QString reply = event.reply->text();
            turn.result = turn.result.isEmpty() ? reply : turn.result + QStringLiteral(": ") + reply;
            if (!event.reply->acknowledges())
                turn.tone = event.reply->kind == ReplyKind::Failed ? Tone::Bad : Tone::Warn;
        }
    }
    if (!harm.isEmpty()) {
        turn.result = turn.result.isEmpty() ? harm : turn.result + QStringLiteral(": ") + harm;
        turn.tone = Tone::Bad;
    }
    return turn;
}

} // namespace retrylab
