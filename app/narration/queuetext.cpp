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

/// Empty if the usual sentence needs no change, or cannot occur in a queue design.
QString queueSentence(SentenceId id)
{
    switch (id) {
    case SentenceId::WillAskAgain: return QueueText::tr("A consumer crashed; the queue will redeliver");
    case SentenceId::StillWaits: return QueueText::tr("A consumer crashed; the queue is still waiting");
    case SentenceId::WorkerIsDead: return QueueText::tr("A consumer crashed");
    case SentenceId::AsksAgain: return QueueText::tr("The queue redelivers");
    case SentenceId::HowToBegin:
        return QueueText::tr("Click a kill point in the step diagram and press Run. A real consumer process is killed there, and "
                             "the queue redelivers the message unless it has received an ack.");
    case SentenceId::OutcomeClient: return QueueText::tr("For queue %1's message:");
    case SentenceId::LostForGood:
        return QueueText::tr("The queue received the ack, but the power cut undid the commit. A queue that got an ack does not "
                             "redeliver, so nothing repairs the loss.");
    case SentenceId::OtherPayload:
        return QueueText::tr("%1 reused a message ID with a different payload, and got a nack (PAYLOAD_CONFLICT).");
    case SentenceId::OthersDeleted:
        return QueueText::tr("The queue received the ack, but another program has since deleted the message's rows.");
    case SentenceId::NothingLeft: return QueueText::tr("No job or record is stored, and no queue received an ack.");
    case SentenceId::DoneOnce: return QueueText::tr("The message took effect exactly once: one job and one record.");
    case SentenceId::EachOnce: return QueueText::tr("Each message took effect exactly once.");
    case SentenceId::EachDoneOnce: return QueueText::tr("Each message took effect exactly once, with one job and one record.");
    case SentenceId::DoneOnceWithoutRecord:
        return QueueText::tr("The message took effect exactly once. There is no record of it.");
    case SentenceId::EachOnceWithoutRecord:
        return QueueText::tr("Each message took effect exactly once. Messages without a record: %1.");
    case SentenceId::ReusedId:
        return QueueText::tr(
            "The queue reused the message ID with a different payload. That is another message, not a redelivery.");
    case SentenceId::DoneAgain: return QueueText::tr("The same message was processed %1 times.");
    case SentenceId::CameAsAnother:
        return QueueText::tr("%1 had a different message ID, so the consumer treated it as a new message.");
    case SentenceId::RecordWasDeleted:
        return QueueText::tr("The inbox record had been deleted in the meantime, so the consumer could not detect the duplicate. "
                             "An inbox deduplicates a message only while its record is retained.");
    case SentenceId::ToldTooEarly:
        return QueueText::tr("The consumer sent the ack before it had finished, and the remaining work was never done. A queue "
                             "that got an ack does not redeliver.");
    case SentenceId::ToldButIncomplete:
        return QueueText::tr("The queue received the ack, but the job is missing. The queue has no reason to redeliver.");
    case SentenceId::ToldButNoJob:
        return QueueText::tr(
            "The queue received the ack, but the job does not exist. The lookup found the message ID, so the job was skipped.");
    default: return {};
    }
}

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

QString textInQueueTerms(const Claim &claim)
{
    const QString text = queueSentence(claim.says);
    return text.isEmpty() ? claim.text() : claim.fill(text);
}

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
