#pragma once

#include "model/design/verdict.h"
#include "views/timeline/model/requestlog.h"
#include "views/timeline/scene.h"

#include <optional>

// The texts of the diagrams for many requests, in the current language. A missing verdict means "in progress".
namespace retrylab {

class TimelineModel;

Tone sceneTone(VerdictTone tone);
Tone requestTone(const std::optional<Judgement> &verdict);
/// "×2 duplicate".
QString requestStatus(const std::optional<Judgement> &verdict);
/// The client, and the request ID if a client sends several requests.
QString requestTitle(const TimelineModel &model, int row);
/// "NEW: job 2", "killed" or "no reply". Empty while the attempt is under way.
QString attemptOutcome(const TimelineModel &model, const RequestLog::Attempt &attempt);
/// A row's verdict, attempts and backoffs after the first `position` events, for tooltips and screen readers.
QString describeRequest(const TimelineModel &model, int row, qsizetype position);
/// Adds the number of requests with each verdict to the top of an empty scene, and returns the height that they take.
qreal addRequestTotals(Scene &scene, const TimelineModel &model, const SceneFont &font, const SceneOptions &options);

} // namespace retrylab
