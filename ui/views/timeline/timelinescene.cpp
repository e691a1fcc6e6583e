#include "views/timeline/timelinescene.h"

#include "narration/causetext.h"
#include "support/i18n/contexts.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/requestlabels.h"
#include "views/timeline/requestrows.h"
#include "views/timeline/sequencefit.h"
#include "views/timeline/trafficscene.h"

#include <algorithm>

namespace retrylab {

namespace {

/// For traffic, whose headline is never about one request. Empty if nothing went wrong.
QString causeOfRequest(const TimelineModel &model, int row, qsizetype position)
{
    if (!model.experiment().isTraffic())
        return {};
    const Moment now = model.momentAt(position);
    const int request = model.requests().rows()[row].request;
    const QList<CauseCount> counts = countCauses(now.assessment().at(request).causes);
    if (counts.isEmpty() || pendingRequests(now).contains(request))
        return {};
    return TimelineText::tr("Cause: %1.").arg(causeList(counts, model.isQueue()));
}

/// The sequence diagram of one request, under a heading with the link back to all requests.
Scene layOutOneRequest(const TimelineModel &model, const SceneFont &font, SceneOptions options, int row)
{
    const QString cause = causeOfRequest(model, row, options.position);
    const qreal line = font.em() * 1.3, heading = cause.isEmpty() ? line : 2 * line;
    if (options.hasHeight())
        options.size.setHeight(std::max(1.0, options.size.height() - heading * options.maxScale));
    Scene scene = fitSequences({{&model, row}}, font, options).value(0).scene;
    scene.translate(heading);
    scene.minHeight += heading * options.maxScale;
    scene.followsPosition = true;
    SceneShape link = font.label(TimelineText::tr("‹ All requests"), Tone::Transaction, 1, line / 2);
    link.kind = SceneShape::Kind::Link;
    scene.shapes << link;
    const std::optional<Judgement> verdict = model.requests().verdictAt(model.requests().rows()[row], options.position);
    const QString title = TimelineText::tr("%1: %2").arg(requestTitle(model, row), requestStatus(verdict));
    const qreal left = link.rect.right() + font.em();
    if (left + font.width(title, requestTone(verdict)) < scene.size.width())
        scene.shapes << font.label(title, requestTone(verdict), left, line / 2);
    if (!cause.isEmpty())
        scene.shapes << font.label(font.elided(cause, scene.size.width() - 2), Tone::Plain, 1, line * 1.5);
    return scene;
}

} // namespace

Scene layOutTimeline(const TimelineModel &model, const SceneFont &font, const SceneOptions &options, int openRow)
{
    if (model.eventCount() == 0 || options.size.width() < font.em())
        return {};
    if (!model.hasManyRequests()) {
        Scene scene = fitSequences({{&model}}, font, options).value(0).scene;
        const auto isBlamedLater = [](const Mark &mark) { return mark.blame.event > mark.event; };
        scene.followsPosition = scene.followsPosition || std::ranges::any_of(model.marks().marks(), isBlamedLater);
        return scene;
    }
    if (openRow >= 0 && openRow < model.requests().rows().size())
        return layOutOneRequest(model, font, options, openRow);
    if (model.experiment().isTraffic())
        return layOutTraffic(model, font, options);
    const std::optional<Scene> rows = layOutRequestRows(model, font, options);
    return rows ? *rows : layOutRequestOverview(model, font, options);
}

} // namespace retrylab
