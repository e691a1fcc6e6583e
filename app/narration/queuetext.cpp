#include "narration/queuetext.h"

#include "support/i18n/duration.h"
#include "support/i18n/ordinal.h"
#include "support/platform/death.h"

#include <QCoreApplication>

namespace retrylab {

namespace {

struct QueueText
{
    Q_DECLARE_TR_FUNCTIONS(Queue)
};

constexpr qsizetype kMaxMessageText = 80;

/// Any reply that does not acknowledge the message is a negative acknowledgement.
QString ackOrNack(const Reply &reply)
{
    return reply.acknowledges() ? QStringLiteral("ack") : QStringLiteral("nack (%1)").arg(replyWord(reply.kind));
}

/// Traffic has a single queue. Empty for an event that does not name it.
QString describeTrafficDelivery(const Event &e, const QString &consumer)
{
    const QString message = inOneLine(e.request->rid);
    switch (e.kind) {
    case EventKind::RequestSent: return QueueText::tr("The queue sends %1, delivery %2.").arg(message, ordinal(e.tryNo));
    case EventKind::RequestReceived: return QueueText::tr("Consumer %1 receives %2.").arg(consumer, message);
    case EventKind::Replied:
        return (e.lost ? QueueText::tr("The %1 for %2 is lost.") : QueueText::tr("The %1 for %2 reaches the queue."))
            .arg(ackOrNack(*e.reply), message);
    case EventKind::ClientTimedOut: return QueueText::tr("The queue timed out waiting for an ack.");
    case EventKind::ClientBacksOff: return QueueText::tr("The queue will redeliver a message in %1.").arg(durationText(e.ms));
    case EventKind::ClientGaveUp: return QueueText::tr("The queue stops redelivering a message.");
    default: return {};
    }
}

QString describeDelivery(const Event &e)
{
    const QString queue = QString::number(e.client + 1), delivery = ordinal(e.tryNo);
    switch (e.kind) {
    case EventKind::RequestSent: {
        const QString sent = QueueText::tr("Queue %1 sends message %2 “%3”, delivery %4.")
                                 .arg(queue, inOneLine(e.request->rid, kMaxMessageText),
                                      inOneLine(e.request->payload, kMaxMessageText), delivery);
        return e.ms > 0 ? sent + u' ' + QueueText::tr("It will be in flight for %1 ms.").arg(e.ms) : sent;
    }
    case EventKind::RequestQueued:
        return QueueText::tr("Queue %1's message (delivery %2) is waiting for a consumer.").arg(queue, delivery);
    case EventKind::RequestLost: return QueueText::tr("Queue %1's message (delivery %2) is lost in flight.").arg(queue, delivery);
    case EventKind::MessageHeld:
        return e.reply ? QueueText::tr("The %1 to queue %2 (delivery %3) is delayed.").arg(ackOrNack(*e.reply), queue, delivery)
                       : QueueText::tr("Queue %1's message (delivery %2) is delayed.").arg(queue, delivery);
    case EventKind::MessageDoubled:
        return e.reply ? QueueText::tr("The %1 to queue %2 (delivery %3) will arrive twice.")
                             .arg(ackOrNack(*e.reply), queue, delivery)
                       : QueueText::tr("Queue %1's message (delivery %2) will arrive twice.").arg(queue, delivery);
    case EventKind::Replied: {
        QString ack = ackOrNack(*e.reply);
        if (!e.reply->detail.isEmpty())
            ack += QStringLiteral(" (%1)").arg(e.reply->detail);
        return (e.lost   ? QueueText::tr("The %1 is lost on its way to queue %2.")
                : e.late ? QueueText::tr("The %1 reaches queue %2 after it has stopped waiting.")
                         : QueueText::tr("The %1 reaches queue %2."))
            .arg(ack, queue);
    }
    case EventKind::ClientTimedOut: return QueueText::tr("Queue %1 timed out waiting for the ack.").arg(queue);
    case EventKind::ClientBacksOff:
        return QueueText::tr("Queue %1 waits for %2 before redelivering.").arg(queue, durationText(e.ms));
    case EventKind::ClientGaveUp: return QueueText::tr("Queue %1 stops redelivering.").arg(queue);
    default: return {};
    }
}

} // namespace

QString describeInQueueTerms(const Event &e, const Experiment &experiment, const QString &consumer)
{
    if (QString text = experiment.isTraffic() ? describeTrafficDelivery(e, consumer) : QString(); !text.isEmpty())
        return text;
    const QString step = stepName(experiment.designOfTry(e.tryNo), e.step);
    switch (e.kind) {
    case EventKind::WorkerStarted: return QueueText::tr("Consumer %1 is ready.").arg(consumer);
    case EventKind::RequestReceived:
        return QueueText::tr("Consumer %1 receives queue %2's message.").arg(consumer).arg(e.client + 1);
    case EventKind::StepReached: return QueueText::tr("Consumer %1, next step: %2.").arg(consumer, step);
    case EventKind::FileOpReached:
        return QueueText::tr("Consumer %1, inside %2, before file operation %3: %4.")
            .arg(consumer, step, QString::number(e.op + 1), e.ops.isEmpty() ? QString() : fileOpLabel(e.ops.constFirst()));
    case EventKind::StepBlocked: return QueueText::tr("Consumer %1 is waiting for the write lock: %2.").arg(consumer, step);
    case EventKind::StepDone:
        return experiment.designOfTry(e.tryNo).steps.value(e.step) == Step::Reply ? QueueText::tr("%1: done").arg(step)
                                                                                  : QString();
    case EventKind::WorkFinished: return QueueText::tr("Consumer %1 finished the steps that follow its ack.").arg(consumer);
    case EventKind::Killed:
        return e.powerCut ? QueueText::tr("Simulated power cut: every consumer dies, and unsynced writes may be lost.")
                          : QueueText::tr("Consumer %1 was killed (%2).").arg(consumer, deathText(e.signal));
    case EventKind::WorkerEnded: return QueueText::tr("Consumer %1 exited on its own.").arg(consumer);
    case EventKind::KillPointMissed: return QueueText::tr("The consumer never reached the kill point.");
    default: return describeDelivery(e);
    }
}

} // namespace retrylab
