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
/// The clients whose rows a trace shows, in ascending order. Several clients get a column each. In a race, they are the two or
/// three that prove the harm, or else the winner and one other. The `selected` client, if not -1, takes the place of the last.
QList<int> shownClients(const QList<Event> &events, const Moment &now, const QList<int> &requests, int selected);
/// The same for a race whose columns must not depend on its events. Empty if the run is not a race.
QList<int> fixedRacers(const Experiment &experiment, int selected);
/// The request that every panel shows until the user selects one. -1 before the first is sent.
int defaultRequest(const Moment &now);

} // namespace retrylab
