#include "model/history/timeline.h"
#include "narration/headlineparts.h"

#include <algorithm>

namespace retrylab {

namespace {

using Kind = Headline::Kind;

std::optional<Headline> headlineOfReply(const Event &event, const Moment &now)
{
    if (event.lost)
        return Headline{Kind::MessageLost, HeadlineText::tr("The reply was lost. The client got nothing."), {}};
    if (event.late && now.clients().value(event.client).reply == *event.reply)
        return Headline{Kind::Late, HeadlineText::tr("A duplicate reply arrived."), {}};
    if (event.late)
        return Headline{Kind::Late, HeadlineText::tr("A reply arrived after the client had stopped waiting."), {}};
    const WorkerStatus &worker = now.workers()[event.worker];
    const bool didJob = now.hasDone(worker, storesJob);
    const auto text = [&]() -> QString {
        switch (event.reply->kind) {
        case ReplyKind::New: return didJob ? HeadlineText::tr("NEW: the request was just processed.") : QString();
        case ReplyKind::Replay: return HeadlineText::tr("REPLAY: the stored result was returned.");
        case ReplyKind::PayloadConflict:
            return now.assessment().of(*event.request).isRetryRefused()
                       ? HeadlineText::tr("PAYLOAD_CONFLICT: the same JSON, but different text. Rejected.")
                       : HeadlineText::tr("PAYLOAD_CONFLICT: same ID, different payload. Rejected.");
        case ReplyKind::Busy:
            return now.hasDone(worker, hasExternalEffect)
                       ? QString()
                       : HeadlineText::tr("BUSY: the file was locked, so this attempt stopped.");
        case ReplyKind::KeyTaken: return HeadlineText::tr("KEY_TAKEN: another attempt holds this key.");
        case ReplyKind::InProgress: return HeadlineText::tr("IN_PROGRESS: another attempt has already started.");
        case ReplyKind::Expired: return HeadlineText::tr("EXPIRED: the request is too old. Rejected.");
        case ReplyKind::Failed: return HeadlineText::tr("FAILED: a step returned an error.");
        }
        return {};
    };
    const QString answered = HeadlineText::tr("The client received a reply.");
    if (event.reply->kind == ReplyKind::New && now.experiment().designOfTry(event.tryNo).promisesFirst() &&
        committedOf(*event.request, now).jobs == 0)
        return Headline{Kind::Promised, HeadlineText::tr("NEW: the server reported success before committing the job."),
                        answered};
    const QString said = text();
    const bool isRejection = event.reply->kind == ReplyKind::Expired || event.reply->kind == ReplyKind::PayloadConflict;
    if (const WorkerStatus &by = now.clients()[event.client].by;
        isRejection && now.hasDone(by, [](Step step) { return step == Step::InsertJob || hasExternalEffect(step); }))
        return Headline{Kind::Answered, said, HeadlineText::tr("The steps before the check had already run.")};
    return said.isEmpty() ? Headline{Kind::Answered, answered, {}} : Headline{Kind::Answered, said, answered};
}

/// A headline for a request that arrives late or as a duplicate.
std::optional<Headline> headlineOfArrival(const Event &event, const Moment &now)
{
    if (!now.experiment().messages || event.client < 0)
        return std::nullopt;
    const auto &workers = now.workers();
    for (qsizetype i = 0; i < workers.size(); ++i) {
        const bool isBusy = workers[i].phase == WorkerStatus::Phase::AtStep || workers[i].phase == WorkerStatus::Phase::Blocked;
        if (i != event.worker && isBusy && !workers[i].relay && workers[i].request.hasSameKey(*event.request))
            return Headline{Kind::CameAgain, HeadlineText::tr("A duplicate request arrived."),
                            HeadlineText::tr("Another worker is handling it.")};
    }
    switch (now.clients().value(event.client).state) {
    case Moment::Client::State::Answered:
        return Headline{Kind::CameLate, HeadlineText::tr("A request arrived after its client got a reply."), {}};
    case Moment::Client::State::GaveUp:
        return Headline{Kind::CameLate, HeadlineText::tr("A request arrived after its client gave up."), {}};
    default: return std::nullopt;
    }
}

std::optional<Headline> headlineOfSending(const Timeline &timeline, qsizetype index, const Moment &now)
{
    const Event &sent = timeline.events()[index];
    const auto before = std::find_if(
        std::make_reverse_iterator(timeline.events().cbegin() + index), timeline.events().crend(),
        [&sent](const Event &e) { return e.kind == EventKind::RequestSent && e.client == sent.client; });
    const auto *earlier = before == timeline.events().crend() ? nullptr : &*before->request;
    const auto by = [&](Kind kind, const QString &theOne, const QString &oneOfSeveral) {
        return Headline{kind, timeline.experiment().clients > 1 ? oneOfSeveral.arg(sent.client + 1) : theOne, {}};
    };
    if (earlier && *earlier == *sent.request)
        return by(Kind::SentAgain, HeadlineText::tr("The client retried the same request."),
                  HeadlineText::tr("Client %1 retried the same request."));
    if (earlier && now.assessment().of(*sent.request).request.rid != sent.request->rid)
        return by(Kind::SentAgain, HeadlineText::tr("The client retried with a different request ID."),
                  HeadlineText::tr("Client %1 retried with a different request ID."));
    if (earlier && earlier->hasSameKey(*sent.request))
        return by(Kind::SentAgain, HeadlineText::tr("The client retried with the same ID but different payload text."),
                  HeadlineText::tr("Client %1 retried with the same ID but different payload text."));
    return by(Kind::Sent, HeadlineText::tr("The client sent a request."), HeadlineText::tr("Client %1 sent a request."));
}

std::optional<Headline> headlineOfEvent(const Timeline &timeline, qsizetype index, const Moment &now)
{
    const Event &event = timeline.events()[index];
    switch (event.kind) {
    case EventKind::RequestSent: return headlineOfSending(timeline, index, now);
    case EventKind::ClientBacksOff:
        if (now.clients()[event.client].state != Moment::Client::State::BackingOff || now.clients()[event.client].reply)
            return std::nullopt;
        return Headline{Kind::NoAnswer, HeadlineText::tr("The request timed out."),
                        HeadlineText::tr("The client is about to retry.")};
    case EventKind::ClientGaveUp:
        return Headline{Kind::GaveUp,
                        now.clients().size() > 1 ? HeadlineText::tr("Client %1 gave up.").arg(event.client + 1)
                                                 : HeadlineText::tr("The client gave up."),
                        {}};
    case EventKind::RequestReceived: return headlineOfArrival(event, now);
    case EventKind::RequestLost:
        return Headline{Kind::MessageLost, HeadlineText::tr("The request was lost. The server never saw it."), {}};
    case EventKind::MessageHeld:
        return Headline{Kind::HeldBack,
                        event.reply ? HeadlineText::tr("The reply is delayed. The client has not seen it.")
                                    : HeadlineText::tr("The request is delayed. The server has not seen it."),
                        {}};
    case EventKind::MessageDoubled:
        return Headline{Kind::Doubled,
                        event.reply ? HeadlineText::tr("Two copies of the reply are in flight.")
                                    : HeadlineText::tr("Two copies of the request are in flight."),
                        {}};
    case EventKind::StepBlocked:
        if (now.workers()[event.worker].phase != WorkerStatus::Phase::Blocked)
            return std::nullopt;
        return Headline{Kind::Blocked,
                        event.relay ? HeadlineText::tr("The file is locked. The relay has to wait.")
                                    : HeadlineText::tr("The file is locked. The server has to wait."),
                        {}};
    case EventKind::StepDone: return headlineOfStep(event, now);
    case EventKind::Replied: return headlineOfReply(event, now);
    case EventKind::Killed:
    case EventKind::WorkerEnded: return headlineOfCrash(event, now);
    case EventKind::RecordsDeleted:
    case EventKind::RecordsPurged:
        if (event.worker >= 0)
            return Headline{Kind::RecordsGone, HeadlineText::tr("The keys in memory have expired."), {}};
        if (!event.changes || event.changes->rows.recordsRemoved.isEmpty())
            return event.outside ? std::optional(Headline{Kind::RecordsGone, HeadlineText::tr("The cache was cleared."), {}})
                                 : std::nullopt;
        return Headline{Kind::RecordsGone, HeadlineText::tr("Completion records were deleted."), {}};
    case EventKind::FileChanged: {
        if (!event.changes)
            return std::nullopt;
        const auto &rows = event.changes->rows;
        const bool added = !rows.jobsAdded.isEmpty() || !rows.recordsAdded.isEmpty();
        return Headline{Kind::FileChanged, HeadlineText::tr("Another program changed the file."),
                        added ? HeadlineText::tr("Its rows are counted too.") : QString()};
    }
    case EventKind::RunEnded: return now.clients().isEmpty() ? std::nullopt : std::optional(headlineOfVerdict(now));
    default: return std::nullopt;
    }
}

} // namespace

QString Headline::said() const
{
    if (isQueue && client >= 0)
        return HeadlineText::tr("Queue %1: %2").arg(client + 1).arg(text);
    const bool namesClient = kind == Kind::Sent || kind == Kind::SentAgain || kind == Kind::GaveUp;
    return client < 0 || namesClient ? text : HeadlineText::tr("Client %1: %2").arg(client + 1).arg(text);
}

void Headline::addNote(const QString &note)
{
    detail = verdict ? joinedSentences({note, detail}) : note;
}

QString joinedSentences(QStringList sentences)
{
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

Headline headlineAt(const Timeline &timeline, qsizetype count, const Moment &now)
{
    const bool isQueue = now.experiment().design.isQueue();
    if (now.experiment().isTraffic() && (now.assessment().requestCount() > 0 || now.hasEnded()))
        return headlineOfTraffic(now);
    for (qsizetype i = count - 1; i >= 0; --i) {
        if (auto headline = headlineOfEvent(timeline, i, now)) {
            headline->client = now.clients().size() > 1 ? timeline.events()[i].client : -1;
            return isQueue ? inQueueTerms(*headline, timeline.events()[i], now) : *headline;
        }
    }
    return {Kind::Ask,
            isQueue ? HeadlineText::tr("If a message gets no ack, is it safe to redeliver it?")
                    : HeadlineText::tr("If a request gets no reply, is it safe to retry?"),
            HeadlineText::tr("Press Run to find out.")};
}

} // namespace retrylab
