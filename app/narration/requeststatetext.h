#pragma once

#include "model/history/trafficscore.h"

namespace retrylab {

// The names of the request states of traffic, in the current language.

QString stateName(RequestState state);
/// The same, with the meaning of a number in the cell.
QString legendName(RequestState state);
/// Distinguishes the states without colour. Empty for a request that was simply done once.
QString cellSign(const RequestCell &cell);
VerdictTone stateTone(RequestState state);
/// "5 duplicated, 2 gave up": the finished requests that were not done once and answered, worst first. May be empty.
QString exceptionsText(const TrafficScore &score);
/// "requests: 30, kills: 4, retries: 4, done once: 27, duplicated: 3", as titles and values.
QList<std::pair<QString, qint64>> namedCounts(const TrafficScore &score);
/// The states that a legend for these runs should explain, each as an example.
QList<RequestCell> legendCells(const QList<TrafficSummary> &runs);

} // namespace retrylab
