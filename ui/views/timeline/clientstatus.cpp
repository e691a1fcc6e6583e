#include "views/timeline/clientstatus.h"

#include "narration/requeststatetext.h"
#include "support/i18n/contexts.h"
#include "support/i18n/duration.h"
#include "support/i18n/ordinal.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/requestlabels.h"

#include <algorithm>

namespace retrylab {

namespace {

std::pair<Tone, QString> describeWaiting(const TimelineModel &model, const ClientStatus &status, qint64 nowMs)
{
    const RequestLog::Attempt &attempt = status.attempt;
    if (attempt.backoff >= 0) {
        constexpr qint64 unit = 10;
        const Event &backoff = model.event(attempt.backoff);
        const qint64 left = std::max<qint64>(0, backoff.labMs + backoff.ms - nowMs + unit - 1) / unit * unit;
        return {Tone::Warn,
                left == 0 ? TimelineText::tr("about to retry") : TimelineText::tr("retry in %1").arg(durationText(left))};
    }
    if (status.hasCrashed && model.event(attempt.outcome).kind == EventKind::Replied)
        return {Tone::Warn, replyLabel(model, model.event(attempt.outcome))};
    if (status.hasCrashed)
        return {Tone::Warn, model.isQueue() ? TimelineText::tr("no ack") : TimelineText::tr("no reply")};
    if (attempt.tryNo > 1)
        return {Tone::Warn,
                (model.isQueue() ? TimelineText::tr("delivery %1") : TimelineText::tr("attempt %1")).arg(ordinal(attempt.tryNo))};
    if (attempt.received >= 0)
        return {Tone::Plain, TimelineText::tr("waiting")};
    const Event &sent = model.event(attempt.sent);
    return {Tone::Plain, nowMs < sent.labMs + sent.ms ? TimelineText::tr("delayed") : TimelineText::tr("queued")};
}

} // namespace

ClientStatus clientStatusAt(const TimelineModel &model, int position, const Moment &now, const QList<RequestCell> &cells,
                            int client)
{
    using State = Moment::Client::State;
    const Moment::Client own = now.clients().value(client);
    const int row = now.assessment().indexOf(own.request);
    const QList<RequestLog::Attempt> attempts = model.requests().rows().value(row).attempts;
    const auto latest = std::find_if(attempts.crbegin(), attempts.crend(),
                                     [=](const auto &one) { return one.client == client && one.sent < position; });
    if (own.state == State::Idle || latest == attempts.crend())
        return {.text = TimelineText::tr("idle")};

    ClientStatus status{.row = row, .attempt = *latest};
    RequestLog::Attempt &attempt = status.attempt;
    for (int *event : {&attempt.received, &attempt.outcome, &attempt.ended, &attempt.backoff})
        *event = *event < position ? *event : -1;
    status.hasCrashed = attempt.outcome >= 0 &&
                        (model.event(attempt.outcome).kind != EventKind::Replied || model.event(attempt.outcome).lost);
    if (own.state == State::GaveUp) {
        status.text = TimelineText::tr("gave up");
    } else if (own.state == State::Answered && own.reply) {
        const bool hasEvent = attempt.ended >= 0 && model.event(attempt.ended).reply;
        status.text = hasEvent ? replyLabel(model, model.event(attempt.ended)) : own.reply->text();
        status.tone = sceneTone(stateTone(cells.value(row).state));
    } else {
        std::tie(status.tone, status.text) = describeWaiting(model, status, model.event(position - 1).labMs);
    }
    return status;
}

} // namespace retrylab
