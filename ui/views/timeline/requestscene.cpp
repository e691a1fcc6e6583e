#include "views/timeline/requestscene.h"

#include "narration/requeststatetext.h"
#include "support/i18n/contexts.h"
#include "trace/tracescope.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/requestlabels.h"
#include "views/timeline/trafficgrids.h"

namespace retrylab {

namespace {
constexpr int kMaxCellsAboveTrace = 20, kMaxClientsWithoutHistogram = 3, kLeastClientsForBursts = 10;
constexpr qreal kPresentedStripScale = 0.85;
constexpr qreal kRequestTitlePitch = 1.3; ///< In lines of text.
} // namespace

bool hasFewRequests(const Experiment &run)
{
    return !run.isTraffic() && (run.sharedRequest ? run.requestsEach : run.plannedRequests()) <= kMaxCellsAboveTrace;
}

bool hasTrafficPicture(const Experiment &run)
{
    return hasSeveralOperations(run) || run.clients > kMaxClientsWithoutHistogram;
}

bool offersHistogram(const Experiment &run)
{
    return !hasFewRequests(run) || run.clients >= kLeastClientsForBursts;
}

Scene layOutRequestHeading(const TimelineModel &model, const SceneFont &font, SceneOptions options, int request)
{
    Scene scene;
    if (options.isPresented) // Like the smallest text of the trace, which needs the room.
        scene.scale = std::min(1.0, kPresentedStripScale * options.wantedScale);
    options.size /= scene.scale;
    const Moment now = model.momentAt(options.position);
    const bool hasCells = hasFewRequests(model.experiment());
    const qreal line = font.em() * kRequestTitlePitch, width = options.size.width() - 2;
    const TrafficSummary summary = summarizeTraffic(now);
    const bool showsCells = hasCells && !options.omitsCells;
    const qreal top = showsCells ? TrafficGrids({summary}, font, width).addStrip(scene, request, options) : 0;
    scene.size = {options.size.width(), top + line};

    qreal x = 1;
    const auto addText = [&](const QString &text, Tone tone) {
        scene.shapes << font.label(font.fitted(text, tone, width - x), tone, x, top + line / 2);
        x = scene.shapes.constLast().rect.right() + font.em() * 0.7;
    };
    if (!hasCells && options.isInteractive) {
        addText(TimelineText::tr("‹ All requests"), Tone::Transaction);
        scene.shapes.last().kind = SceneShape::Kind::Link;
    }
    if (request < 0)
        return scene;
    if (request >= summary.cells.size() || options.hidesOutcomes) { // The run may be rewound to before it was sent.
        addText(requestTitle(model, request), Tone::Dim);
        return scene;
    }
    const RequestState state = summary.cells[request].state;
    const QString status = state == RequestState::Duplicated ? verdictLabel(now.assessment().at(request).judgement)
                                                             : stateName(state);
    addText(TimelineText::tr("%1: %2").arg(requestTitle(model, request), status), sceneTone(stateTone(state)));
    if (const QString hint = TimelineText::tr("Click a cell for another request");
        showsCells && options.isInteractive && !options.isPresented && summary.cells.size() > 1 && x + font.width(hint) < width)
        addText(hint, Tone::Dim);
    return scene;
}

} // namespace retrylab
