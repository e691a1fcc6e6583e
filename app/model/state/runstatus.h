#pragma once

#include "model/events/event.h"

namespace retrylab {

/// Whether a run has started, stopped, ended or failed.
struct RunStatus
{
    enum class TrafficStop { None, ByUser, Automatic };

    int eventCount = 0; ///< Merged events count separately.
    std::optional<Event> start;
    TrafficStop trafficStop = TrafficStop::None;
    bool hasEnded = false;
    bool isIntact = true; ///< The result of the latest integrity check.
    std::optional<Error> error;
    int errorAt = 0; ///< The event count when the error occurred.

    void apply(const Event &event);
};

} // namespace retrylab
