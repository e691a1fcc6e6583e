#pragma once

#include "model/events/event.h"

// Event descriptions for the queue designs: the client is a queue, a worker is a consumer, a request is a
// message, the reply is an ack, and a retry is a redelivery.
namespace retrylab {

/// Empty if the usual description needs no change. `consumer` identifies the event's worker.
QString describeInQueueTerms(const Event &event, const Experiment &experiment, const QString &consumer);

} // namespace retrylab
