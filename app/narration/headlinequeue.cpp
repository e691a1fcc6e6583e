// The headlines of the queue designs: the client is a queue, the server a consumer, the reply an ack, and a retry a redelivery.
#include "model/history/moment.h"
#include "narration/headlineparts.h"

#include <utility>

namespace retrylab {

namespace {

using Kind = Headline::Kind;

/// Any reply that does not acknowledge the message is a negative acknowledgement.
QString ackWord(const Event &event)
{
    return event.reply && !event.reply->acknowledges() ? QStringLiteral("nack") : QStringLiteral("ack");
}

QString deliveryHeadline(Kind kind, const Event &event, const Moment &now)
{
    const QString ack = ackWord(event);
    switch (kind) {
    case Kind::Sent: return HeadlineText::tr("The queue sent a message.");
    case Kind::SentAgain:
        if (now.assessment().of(*event.request).request.rid != event.request->rid)
            return HeadlineText::tr("The queue redelivered the message with a different ID.");
        return event.request->payload == now.experiment().request.payload
                   ? HeadlineText::tr("The queue redelivered the message.")
                   : HeadlineText::tr("The queue delivered the same ID with different payload text.");
    case Kind::NoAnswer: return HeadlineText::tr("No ack arrived in time.");
    case Kind::GaveUp: return HeadlineText::tr("The queue stopped redelivering.");
    case Kind::Replying: return HeadlineText::tr("The ack is in flight.");
    case Kind::Answered: return HeadlineText::tr("The queue received the %1.").arg(ack);
    case Kind::Promised: return HeadlineText::tr("The consumer sent the ack before committing the job.");
    case Kind::Late: return HeadlineText::tr("The %1 arrived after the queue had stopped waiting for it.").arg(ack);
    case Kind::MessageLost:
        return event.reply ? HeadlineText::tr("The %1 was lost. The queue got nothing.").arg(ack)
                           : HeadlineText::tr("The delivery was lost. No consumer saw it.");
    case Kind::HeldBack:
        return event.reply ? HeadlineText::tr("The %1 is delayed. The queue has not seen it.").arg(ack)
                           : HeadlineText::tr("The delivery is delayed. No consumer has seen it.");
    case Kind::Doubled:
        return event.reply ? HeadlineText::tr("Two copies of the %1 are in flight.").arg(ack)
                           : HeadlineText::tr("Two copies of the message are in flight.");
    case Kind::CameAgain: return HeadlineText::tr("A duplicate delivery arrived.");
    case Kind::CameLate: return HeadlineText::tr("A delivery arrived after the queue had finished with the message.");
    default: return {};
    }
}

QString consumerHeadline(Kind kind, const Moment &now)
{
    switch (kind) {
    case Kind::Blocked: return HeadlineText::tr("The file is locked. The consumer has to wait.");
    case Kind::Locked: return HeadlineText::tr("The consumer holds the write lock.");
    case Kind::NoRecord: return HeadlineText::tr("The inbox has no record of this message.");
    case Kind::Finished:
    case Kind::Unfinished: return HeadlineText::tr("A record with this message ID exists.");
    case Kind::PowerCut:
        return now.kill() && now.kill()->replied ? HeadlineText::tr("Simulated power cut after the queue got its ack.")
                                                 : HeadlineText::tr("Simulated power cut before the ack arrived.");
    case Kind::ReplyLost: return HeadlineText::tr("The consumer crashed and its ack was lost.");
    case Kind::ReplyArrived: return HeadlineText::tr("The consumer crashed after the queue got its ack.");
    case Kind::DiedAtWork: return HeadlineText::tr("The consumer sent the ack, then crashed before finishing.");
    case Kind::DiedInside:
        if (const auto &kill = now.kill()) {
            const Step step = now.stepsOf(now.workers()[kill->worker]).value(kill->step);
            return HeadlineText::tr("The consumer crashed during %1.").arg(stepLine(step));
        }
        return {};
    case Kind::DiedUnwritten: return HeadlineText::tr("The consumer crashed before writing anything.");
    case Kind::DiedInTransaction: return HeadlineText::tr("The consumer crashed before COMMIT.");
    case Kind::DiedAfterCommit: return HeadlineText::tr("The consumer committed, then crashed before the ack.");
    case Kind::Died: return HeadlineText::tr("The consumer crashed.");
    default: return {};
    }
}

QString queueDetail(const Headline &headline, const Event &event)
{
    switch (headline.kind) {
    case Kind::NoAnswer: return HeadlineText::tr("The queue is about to redeliver the message.");
    case Kind::CameAgain: return HeadlineText::tr("Another consumer is handling it.");
    case Kind::Inserted: return HeadlineText::tr("Other consumers cannot see this yet.");
    case Kind::Promised: return HeadlineText::tr("The queue will not deliver this message again.");
    case Kind::Answered:
        if (event.reply->kind == ReplyKind::Replay)
            return HeadlineText::tr("A record with this message ID exists.");
        if (event.reply->acknowledges())
            return HeadlineText::tr("The queue will not deliver this message again.");
        return headline.detail.isEmpty() ? QString() : headline.text; // The reason, if there is one.
    default: return headline.detail;
    }
}

} // namespace

Headline inQueueTerms(Headline headline, const Event &event, const Moment &now)
{
    headline.isQueue = true;
    headline.detail = queueDetail(headline, event);
    QString text = deliveryHeadline(headline.kind, event, now);
    if (text.isEmpty())
        text = consumerHeadline(headline.kind, now);
    if (!text.isEmpty())
        headline.text = std::move(text);
    return headline;
}

} // namespace retrylab
