#pragma once

#include "model/history/moment.h"

// Which requests and clients one trace is about.
namespace retrylab {

/// Whether a run has more operations than one trace shows, so that the user selects one.
bool hasSeveralOperations(const Experiment &experiment);
/// The same, including operations that the user has added.
bool hasSeveralOperations(const Moment &now);
/// The request and the few others that it cannot be understood without: those that share its key, or replace its value.
QList<int> tracedRequests(const Moment &now, int request);
/// The clients that have their own lanes: at most six, first those that made an effect or crashed.
QList<int> clientsWithLanes(const Moment &now, const QList<int> &requests);
/// The request that every panel shows until the user selects one. -1 before the first is sent.
int defaultRequest(const Moment &now);

} // namespace retrylab
