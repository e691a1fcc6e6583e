#pragma once

#include "model/history/requeststate.h"
#include "views/timeline/model/requestlog.h"
#include "views/timeline/tone.h"

namespace retrylab {

class TimelineModel;

/// What a client is doing with its current request.
struct ClientStatus
{
    int row = -1; ///< Of the request; -1 before the first one.
    Tone tone = Tone::Dim;
    QString text = {};
    RequestLog::Attempt attempt = {}; ///< The latest one, with only the events that have happened.
    bool hasCrashed = false;          ///< No reply to that attempt will arrive.
};

/// `now` and `cells` are the state after the first `position` events.
ClientStatus clientStatusAt(const TimelineModel &model, int position, const Moment &now, const QList<RequestCell> &cells,
                            int client);

} // namespace retrylab
