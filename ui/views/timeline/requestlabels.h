#pragma once

#include "model/design/verdict.h"
#include "views/timeline/tone.h"

#include <QString>

// The texts about one of many requests, in the current language.
namespace retrylab {

class TimelineModel;
struct Event;

Tone sceneTone(VerdictTone tone);
/// "NEW: job 2", or that the reply was lost.
QString replyLabel(const TimelineModel &model, const Event &event);
/// Its client and its ID, as far as they tell it from the others.
QString requestTitle(const TimelineModel &model, int request);
/// Its state, attempts and backoffs after the first `position` events, for tooltips and screen readers.
QString describeRequest(const TimelineModel &model, int request, qsizetype position);

} // namespace retrylab
