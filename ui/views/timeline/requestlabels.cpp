#include "views/timeline/requestlabels.h"

#include "narration/requeststatetext.h"
#include "support/i18n/contexts.h"
#include "support/i18n/duration.h"
#include "support/i18n/ordinal.h"
#include "views/timeline/marklabels.h"
#include "views/timeline/model/timelinemodel.h"

#include <QMap>

namespace retrylab {

namespace {
constexpr qsizetype kMaxRequestId = 16;
}

Tone requestTone(const std::optional<Judgement> &verdict)
{
    return sceneTone(verdictTone(verdict.value_or(Verdict::Nothing)));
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

QString requestStatus(const std::optional<Judgement> &verdict)
{
    return verdict ? verdictLabel(*verdict) : TimelineText::tr("in progress");
}

QString requestTitle(const TimelineModel &model, int row)
{
    const RequestLog &log = model.requests();
    const RequestLog::Row &own = log.rows()[row];
    if (model.experiment().requestsEach == 1 && !model.experiment().sendsOrders() &&
        log.rows().size() <= model.experiment().clients)
        return clientTitle(model, own.client);
    return TimelineText::tr("%1: %2").arg(clientTitle(model, own.client), inOneLine(log.requestOf(own).rid, kMaxRequestId));
}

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

QString describeRequest(const TimelineModel &model, int row, qsizetype position)
{
    const RequestLog::Row &own = model.requests().rows()[row];
    const std::optional<Judgement> verdict = model.requests().verdictAt(own, position);
    const QString status = model.experiment().isTraffic()
                               ? stateName(requestCells(model.momentAt(position)).value(own.request).state)
                           : verdict ? verdictWord(*verdict)
                                     : requestStatus(verdict);
    QStringList lines{TimelineText::tr("%1: %2").arg(requestTitle(model, row), status)};
    for (const RequestLog::Attempt &attempt : own.attempts) {
        if (attempt.sent >= position)
            break;
        const QString name = TimelineText::tr("attempt %1").arg(ordinal(attempt.tryNo));
        const QString outcome = std::max(attempt.outcome, attempt.ended) < position ? attemptOutcome(model, attempt) : QString();
        lines << (outcome.isEmpty() ? name : TimelineText::tr("%1: %2").arg(name, outcome));
        if (attempt.backoff >= 0 && attempt.backoff < position)
            lines << TimelineText::tr("backoff %1").arg(durationText(model.event(attempt.backoff).ms));
    }
    return lines.join(u'\n');
}

qreal addRequestTotals(Scene &scene, const TimelineModel &model, const SceneFont &font, const SceneOptions &options)
{
    const RequestLog &log = model.requests();
    QMap<int, std::optional<Judgement>> verdicts; // Several clients may share a request.
    for (const RequestLog::Row &row : log.rows()) {
        if (row.attempts.constFirst().sent < options.position && !verdicts[row.request])
            verdicts[row.request] = log.verdictAt(row, options.position);
    }
    QMap<std::pair<int, Qualifier>, std::pair<std::optional<Judgement>, int>> totals;
    for (const std::optional<Judgement> &verdict : std::as_const(verdicts)) {
        const Qualifier qualifier = verdict ? verdict->qualifier : Qualifier::None; // It replaces the verdict's word.
        const int rank = !verdict ? kVerdicts : int(qualifier == Qualifier::None ? verdict->verdict : Verdict::Once);
        auto &[shown, total] = totals[{rank, qualifier}];
        if (total++ == 0)
            shown = verdict;
        else if (shown != verdict)
            shown->copies = Judgement::variousCopies;
    }

    const qreal em = font.em(), lineHeight = em * 1.6, boxHeight = em * 1.25;
    const QString count = verdicts.size() == 1 ? TimelineText::tr("1 request")
                                               : TimelineText::tr("%1 requests").arg(verdicts.size());
    qreal y = boxHeight / 2 + 1;
    scene.shapes << font.label(count, Tone::Plain, 1, y);
    qreal x = font.width(count) + em;
    const auto addBox = [&](const QString &text, Tone tone) {
        const qreal width = font.boxWidth(text, tone);
        if (x + width >= scene.size.width()) {
            x = 1;
            y += lineHeight;
        }
        scene.shapes << SceneShape{SceneShape::Kind::Box, tone, QRectF(x, y - boxHeight / 2, width, boxHeight), text};
        x += width + em * 0.4;
    };
    for (const auto &[verdict, total] : std::as_const(totals))
        addBox(TimelineText::tr("%1: %2").arg(requestStatus(verdict)).arg(total), requestTone(verdict));
    if (log.powerCut() >= 0 && log.powerCut() < options.position) {
        addBox(TimelineText::tr("power cut (simulated)"), Tone::Bad);
        scene.shapes.last().isDashed = true;
    }
    const QString hint = TimelineText::tr("Select a request to see its steps");
    if (const qreal left = scene.size.width() - 1 - font.width(hint); options.isInteractive && left > x)
        scene.shapes << font.label(hint, Tone::Dim, left, y);
    return y - boxHeight / 2 + lineHeight;
}

} // namespace retrylab
