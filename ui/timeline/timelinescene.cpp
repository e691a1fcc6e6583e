#include "timeline/timelinescene.h"

#include "i18n/contexts.h"
#include "timeline/requestlabels.h"
#include "timeline/requestrows.h"
#include "timeline/sequencefit.h"
#include "timeline/timelinemodel.h"

#include <algorithm>

namespace retrylab {

namespace {

/// The sequence diagram of one request, under a heading with the link back to all requests.
Scene layOutOneRequest(const TimelineModel &model, const SceneFont &font, SceneOptions options, int row)
{
    const qreal heading = font.em() * 1.3;
    if (options.hasHeight())
        options.size.setHeight(std::max(1.0, options.size.height() - heading * options.maxScale));
    Scene scene = fitSequences({{&model, row}}, font, options).value(0).scene;
    scene.translate(heading);
    scene.minHeight += heading * options.maxScale;
    scene.followsPosition = true;
    SceneShape link = font.label(TimelineText::tr("‹ All requests"), Tone::Transaction, 1, heading / 2);
    link.kind = SceneShape::Kind::Link;
    scene.shapes << link;
    const std::optional<Judgement> verdict = model.requests().verdictAt(model.requests().rows()[row], options.position);
    const QString title = TimelineText::tr("%1: %2").arg(requestTitle(model, row), requestStatus(verdict));
    const qreal left = link.rect.right() + font.em();
    if (left + font.width(title, requestTone(verdict)) < scene.size.width())
        scene.shapes << font.label(title, requestTone(verdict), left, heading / 2);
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
    const std::optional<Scene> rows = layOutRequestRows(model, font, options);
    return rows ? *rows : layOutRequestOverview(model, font, options);
}

} // namespace retrylab
