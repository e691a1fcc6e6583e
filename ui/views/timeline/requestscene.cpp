#include "views/timeline/requestscene.h"

#include "narration/causetext.h"
#include "narration/requeststatetext.h"
#include "support/i18n/contexts.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/requestlabels.h"
#include "views/timeline/sequencefit.h"
#include "views/timeline/trafficgrids.h"

#include <algorithm>

namespace retrylab {

namespace {

constexpr int kMaxCellsAboveSequence = 20;
constexpr qsizetype kMaxDrawnClients = 2;
constexpr qreal kRequestTitlePitch = 1.3; ///< In lines of text.

/// Of a large race, only those that made an effect or crashed, in that order.
QList<int> drawnClients(const TimelineModel &model, int request)
{
    const Moment end = model.momentAt(model.eventCount());
    const RequestTrace &trace = end.assessment().trace(request);
    QList<int> clients;
    const auto add = [&clients](int client) {
        if (client >= 0 && clients.size() < kMaxDrawnClients && !clients.contains(client))
            clients << client;
    };
    for (const RequestTrace::Effect &effect : trace.effects)
        add(trace.attempts.value(effect.attempt).client);
    for (const RequestTrace::Attempt &attempt : trace.attempts)
        add(attempt.crashed ? attempt.client : -1);
    for (const RequestLog::Attempt &attempt : model.requests().rows()[request].attempts)
        add(attempt.client);
    std::ranges::sort(clients);
    return clients;
}

/// Empty if nothing has gone wrong.
QString causeOfRequest(const Moment &now, int request)
{
    return pendingRequests(now).contains(request)
               ? QString()
               : causeSentence(countCauses(now.assessment().at(request).causes), now.experiment().design.isQueue());
}

} // namespace

bool hasFewRequests(const Experiment &run)
{
    return !run.isTraffic() && (run.sharedRequest ? run.requestsEach : run.plannedRequests()) <= kMaxCellsAboveSequence;
}

Scene layOutRequest(const TimelineModel &model, const SceneFont &font, SceneOptions options, int request, bool isChosen)
{
    const Moment now = model.momentAt(options.position);
    const TrafficSummary summary = summarizeTraffic(now);
    const bool hasCells = hasFewRequests(model.experiment());
    const auto addCells = [&](Scene &scene, qreal scale) {
        return hasCells ? TrafficGrids({summary}, font, options.size.width() / scale - 2).addStrip(scene, request) : 0;
    };
    const QString cause = hasCells ? QString() : causeOfRequest(now, request);
    const qreal line = font.em() * kRequestTitlePitch, titleHeight = cause.isEmpty() ? line : 2 * line;
    Scene unused, heading;
    const qreal reserved = (addCells(unused, options.maxScale) + titleHeight) * options.maxScale;
    if (options.hasHeight())
        options.size.setHeight(std::max(1.0, options.size.height() - reserved));

    const QList<int> clients = drawnClients(model, request);
    Scene scene = fitSequences({{&model, request, -1, clients}}, font, options).value(0).scene;
    const qreal top = addCells(heading, scene.scale), width = options.size.width() / scene.scale - 1;
    scene.translate(top + titleHeight);
    scene.shapes += heading.shapes;
    scene.minHeight += reserved;
    scene.followsPosition = true;
    scene.requestBelowCells = hasCells ? request : -1;

    qreal x = 1;
    const auto addText = [&](const QString &text, Tone tone) {
        scene.shapes << font.label(font.fitted(text, tone, width - x), tone, x, top + line / 2);
        x = scene.shapes.constLast().rect.right() + font.em() * 0.7;
    };
    if (isChosen && options.isInteractive) {
        addText(TimelineText::tr("‹ All requests"), Tone::Transaction);
        scene.shapes.last().kind = SceneShape::Kind::Link;
    }
    const RequestState state = summary.cells.value(request).state;
    const QString status = state == RequestState::Duplicated ? verdictLabel(now.assessment().at(request).judgement)
                                                             : stateName(state);
    addText(TimelineText::tr("%1: %2").arg(requestTitle(model, request), status), sceneTone(stateTone(state)));
    const int senders = model.experiment().sharedRequest ? model.experiment().clients : 1;
    const QString note = senders > clients.size()
                             ? TimelineText::tr("%1 of the %2 clients are drawn").arg(clients.size()).arg(senders)
                         : !isChosen && options.isInteractive && summary.cells.size() > 1
                             ? TimelineText::tr("Click a cell for another request")
                             : QString();
    if (!note.isEmpty() && x + (senders > 1 ? 4 * font.em() : font.width(note)) < width)
        addText(note, Tone::Dim);
    if (!cause.isEmpty())
        scene.shapes << font.label(font.elided(cause, width - 1), Tone::Plain, 1, top + line * 1.5);
    return scene;
}

} // namespace retrylab
