#include "views/timeline/runpicture.h"

#include "trace/tracescope.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/requestscene.h"
#include "views/timeline/trafficscene.h"

namespace retrylab {

namespace {
constexpr int kMaxFollowedClients = 20;
}

/// Opening a file is a run without clients. It has rows only if something happens to that file.
bool RunPicture::isBeforeFirstRun() const
{
    return !model || model->eventCount() == 0 || (model->experiment().clients == 0 && trace().rows.isEmpty());
}

Moment RunPicture::lastKnownMoment() const
{
    return model->momentAt(hidesLaterRows ? position : RunTrace::end);
}

bool RunPicture::hasTrace() const
{
    if (isBeforeFirstRun())
        return false;
    const Experiment &experiment = model->experiment();
    const bool isSelected = selectedRequest >= 0 && selectedRequest < model->requests().rows().size();
    const bool showsHistogram = traffic.showsHistogram == true && hasTrafficPicture(experiment);
    const bool isRushing = followsRun && !hidesLaterRows && experiment.clients > kMaxFollowedClients && !model->hasEnded() &&
                           position >= model->eventCount();
    return isSelected || (hasFewRequests(experiment) && !showsHistogram && !isRushing);
}

bool RunPicture::hasOverview() const
{
    return !isBeforeFirstRun() && (!hasTrace() || hasSeveralOperations(lastKnownMoment()));
}

int RunPicture::tracedRequest() const
{
    if (!model || model->eventCount() == 0)
        return -1;
    const Moment known = lastKnownMoment();
    if (selectedRequest >= 0 && selectedRequest < model->requests().rows().size())
        return selectedRequest;
    return expectedRequest >= 0 && expectedRequest < known.assessment().requestCount() ? expectedRequest : defaultRequest(known);
}

int RunPicture::tracedClient() const
{
    if (!hasTrace() || model->experiment().sharedRequest)
        return selectedClient;
    const int request = tracedRequest();
    return request < 0 ? -1 : model->requests().rows()[request].client;
}

SystemDiagram RunPicture::diagram() const
{
    if (isBeforeFirstRun() || model->experiment().clients == 0)
        return introductoryDiagram();
    return model->diagramAt(position, traceOptions.fileName, tracedClient());
}

RunTrace RunPicture::trace() const
{
    TraceOptions options = traceOptions;
    options.request = tracedRequest();
    options.client = selectedClient;
    return model->trace(lastKnownMoment(), options);
}

Scene RunPicture::overview(const SceneFont &font, SceneOptions options) const
{
    if (options.size.width() < font.em() || !hasOverview())
        return {};
    options.position = std::min<qsizetype>(position, model->eventCount());
    const Experiment &run = model->experiment();
    const bool hasBoxForEach = !run.sharedRequest && run.requestsEach == 1 && run.clients <= SystemDiagram::maxClients;
    options.omitsCells = hasLargeDiagram && hasBoxForEach && model->requests().rows().size() <= run.clients;
    options.hidesOutcomes = hidesOutcomes;
    options.traffic = traffic;
    return hasTrace() ? layOutRequestHeading(*model, font, options, tracedRequest()) : layOutTraffic(*model, font, options);
}

} // namespace retrylab
