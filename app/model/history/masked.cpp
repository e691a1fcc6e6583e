#include "model/history/masked.h"

namespace retrylab {

Recording masked(Recording recording)
{
    const auto maskOrigins = [](QList<Origin> &origins) {
        for (Origin &origin : origins)
            origin.pid = origin.worker + 1;
    };
    for (Event &event : recording.events) {
        event.ns = 0;
        event.pid = event.pid == 0 ? 0 : event.worker + 1;
        if (event.changes) {
            auto changes = std::make_shared<SeenChanges>(*event.changes);
            maskOrigins(changes->jobOrigins);
            maskOrigins(changes->recordOrigins);
            maskOrigins(changes->outboxOrigins);
            event.changes = changes;
        }
        if (event.outside) {
            auto outside = std::make_shared<SeenOutside>(*event.outside);
            maskOrigins(outside->mailOrigins);
            maskOrigins(outside->chargeOrigins);
            maskOrigins(outside->numberOrigins);
            event.outside = outside;
        }
    }
    return recording;
}

} // namespace retrylab
