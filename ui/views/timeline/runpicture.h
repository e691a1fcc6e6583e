#pragma once

#include "diagram/systemdiagram.h"
#include "trace/runtracebuilder.h"
#include "views/timeline/scene.h"

namespace retrylab {

class TimelineModel;

/// Decides what is drawn of a run, for the window, figures and slides: the trace of one request, an overview of all, or both.
struct RunPicture
{
    const TimelineModel *model = nullptr;
    qsizetype position = RunTrace::end;
    bool hidesLaterRows = false;  ///< Otherwise the rows after `position` are there to be selected.
    bool followsRun = false;      ///< The window shows each event as it comes.
    int selectedRequest = -1;     ///< By its number in the assessment.
    int selectedClient = -1;      ///< In a race.
    int expectedRequest = -1;     ///< The default of a presented run, whose trace must not change between clicks.
    bool hidesOutcomes = false;   ///< A question is open.
    bool hasLargeDiagram = false; ///< Its clients then stand for the cells of a few requests.
    TrafficOptions traffic = {};
    TraceOptions traceOptions = {};

    bool isBeforeFirstRun() const;
    /// False before the first run, and for traffic until a request is selected. A large race is like traffic while it is
    /// followed, because its rows would pass too quickly to read.
    bool hasTrace() const;
    bool hasOverview() const;
    /// The selected request, or the default one. -1 before the first is sent.
    int tracedRequest() const;
    /// The client that has sent it, unless they all have.
    int tracedClient() const;

    SystemDiagram diagram() const;
    RunTrace trace() const;
    /// With a trace, it is only as high as it has to be: the cells of the requests, and the title of the traced one.
    Scene overview(const SceneFont &font, SceneOptions options) const;

private:
    Moment lastKnownMoment() const;
};

} // namespace retrylab
