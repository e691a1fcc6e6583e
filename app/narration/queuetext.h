#pragma once

#include "model/events/event.h"
#include "narration/claim.h"

// Explanations and event descriptions for the queue designs: the client is a queue, a worker is a consumer, a request is a
// message, the reply is an ack, and a retry is a redelivery.
namespace retrylab {

QString textInQueueTerms(const Claim &claim);
/// Empty if the usual description needs no change. `consumer` identifies the event's worker.
QString describeInQueueTerms(const Event &event, const Experiment &experiment, const QString &consumer);

} // namespace retrylab
