#include "views/timeline/requestlabels.h"

#include "narration/requeststatetext.h"
#include "support/i18n/contexts.h"
#include "support/i18n/duration.h"
#include "support/i18n/ordinal.h"
#include "trace/tracecaptions.h"
#include "views/timeline/model/timelinemodel.h"

namespace retrylab {

namespace {

constexpr qsizetype kMaxRequestId = 16, kMaxDescribedLines = 41;

/// "NEW: job 2", "killed" or "no reply". Empty while the attempt is under way.
QString attemptOutcome(const TimelineModel &model, const RequestLog::Attempt &attempt)
{
    if (attempt.outcome < 0)
        return attempt.ended < 0 ? QString() : TimelineText::tr("no reply");
    const Event &event = model.event(attempt.outcome);
    if (event.kind == EventKind::Replied)
        return replyLabel(model, event);
    if (event.kind == EventKind::RequestLost)
        return TimelineText::tr("request lost");
    return event.powerCut ? TimelineText::tr("power cut") : TimelineText::tr("killed");
}

} // namespace

QString replyLabel(const TimelineModel &model, const Event &event)
{
    if (event.lost)
        return model.isQueue() && event.reply->acknowledges() ? TimelineText::tr("ack lost") : TimelineText::tr("reply lost");
    const QString text = replyCaption(model.experiment(), *event.reply);
    return event.late ? TimelineText::tr("%1, late").arg(text) : text;
}

Tone sceneTone(VerdictTone tone)
{
    switch (tone) {
    case VerdictTone::Neutral: return Tone::Dim;
    case VerdictTone::Good: return Tone::Good;
    case VerdictTone::Warning: return Tone::Warn;
    case VerdictTone::Bad: break;
    }
    return Tone::Bad;
}

QString requestTitle(const TimelineModel &model, int request)
{
    const Experiment &run = model.experiment();
    const RequestLog::Row &row = model.requests().rows()[request];
    QString rid = inOneLine(row.request.rid, kMaxRequestId);
    if (model.momentAt(RunTrace::end).assessment().requests()[request].evidence.sharesKey)
        rid += QStringLiteral(" “%1”").arg(inOneLine(row.request.payload, kMaxRequestId));
    return run.sharedRequest ? rid : TimelineText::tr("%1 from %2").arg(rid, clientName(model.experiment(), row.client));
}

QString describeRequest(const TimelineModel &model, int request, qsizetype position)
{
    const RequestState state = requestCells(model.momentAt(position)).value(request).state;
    QStringList lines{TimelineText::tr("%1: %2").arg(requestTitle(model, request), stateName(state))};
    for (const RequestLog::Attempt &attempt : model.requests().rows()[request].attempts) {
        if (attempt.sent >= position)
            break;
        QString name = TimelineText::tr("attempt %1").arg(ordinal(attempt.tryNo));
        if (model.experiment().sharedRequest)
            name.prepend(clientName(model.experiment(), attempt.client) + QStringLiteral(", "));
        const QString outcome = std::max(attempt.outcome, attempt.ended) < position ? attemptOutcome(model, attempt) : QString();
        lines << (outcome.isEmpty() ? name : TimelineText::tr("%1: %2").arg(name, outcome));
        if (attempt.backoff >= 0 && attempt.backoff < position)
            lines << TimelineText::tr("backoff %1").arg(durationText(model.event(attempt.backoff).ms));
    }
    if (lines.size() > kMaxDescribedLines)
        lines = lines.first(kMaxDescribedLines) << QStringLiteral("…");
    return lines.join(u'\n');
}

} // namespace retrylab
