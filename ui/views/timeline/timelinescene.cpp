#include "views/timeline/timelinescene.h"

#include "narration/causetext.h"
#include "narration/requeststatetext.h"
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
    return causeSentence(counts, model.isQueue());
}

std::pair<QString, Tone> statusOfRequest(const TimelineModel &model, int row, qsizetype position)
{
    const RequestLog::Row &own = model.requests().rows()[row];
    if (model.experiment().isTraffic()) {
        const RequestState state = requestCells(model.momentAt(position)).value(own.request).state;
        if (state != RequestState::Duplicated)
            return {stateName(state), sceneTone(stateTone(state))};
    }
    const std::optional<Judgement> verdict = model.requests().verdictAt(own, position);
    return {requestStatus(verdict), requestTone(verdict)};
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
    if (options.isInteractive)
        scene.shapes << link;
    const auto [status, tone] = statusOfRequest(model, row, options.position);
    const QString title = TimelineText::tr("%1: %2").arg(requestTitle(model, row), status);
    const qreal left = options.isInteractive ? link.rect.right() + font.em() : 1;
    if (left + font.width(title, tone) < options.size.width() / scene.scale)
        scene.shapes << font.label(title, tone, left, line / 2);
    if (!cause.isEmpty())
        scene.shapes << font.label(font.elided(cause, options.size.width() / scene.scale - 2), Tone::Plain, 1, line * 1.5);
    return scene;
}

} // namespace

Scene layOutSystem(const SceneFont &font, const SceneOptions &options)
{
    const std::array parts{
        std::pair(TimelineText::tr("client"), TimelineText::tr("Sends a request, and retries it if no reply arrives.")),
        std::pair(TimelineText::tr("worker"), TimelineText::tr("A real server process. It can be killed at any step.")),
        std::pair(TimelineText::tr("database"), TimelineText::tr("A real SQLite file. Committed rows outlive the worker."))};
    const std::array arrows{std::pair(TimelineText::tr("request"), TimelineText::tr("reply")),
                            std::pair(TimelineText::tr("write"), TimelineText::tr("read"))};
    Scene scene;
    const qreal em = font.em();
    scene.scale = std::min(std::clamp(options.size.width() / (32 * em), 1.0, 1.6), options.size.height() / (10 * em));
    scene.size = options.size / scene.scale;
    const qreal step = std::min(6 * em, (scene.size.height() - 3 * em) / 2),
                left = std::max(0.0, scene.size.width() / 2 - 16 * em);
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const QRectF box(left + em, scene.size.height() / 2 + (qreal(i) - 1) * step - 0.9 * em, 6 * em, 1.8 * em);
        scene.shapes << SceneShape{SceneShape::Kind::Box, Tone::Transaction, box, parts[i].first};
        const QStringList lines = font.wrapped(parts[i].second, scene.size.width() - box.right() - em);
        for (int line = 0; line < lines.size(); ++line)
            scene.shapes << font.label(lines[line], Tone::Plain, box.right() + 0.8 * em,
                                       box.center().y() + (line - qreal(lines.size() - 1) / 2) * em);
        if (i == arrows.size())
            break;
        const QRectF gap(box.center().x() - em / 2, box.bottom(), em, step - box.height());
        for (const QLineF &line : {QLineF(gap.topLeft(), gap.bottomLeft()), QLineF(gap.bottomRight(), gap.topRight())})
            scene.shapes << SceneShape{.kind = SceneShape::Kind::Arrow, .tone = Tone::Dim, .line = line};
        scene.shapes << font.label(arrows[i].first, Tone::Dim, gap.left() - 0.3 * em - font.width(arrows[i].first),
                                   gap.center().y());
        scene.shapes << font.label(arrows[i].second, Tone::Dim, gap.right() + 0.3 * em, gap.center().y());
    }
    return scene;
}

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
