#pragma once

#include "model/history/trafficscore.h"

namespace retrylab {

/// The texts above the grid of requests, in the current language.
struct TrafficCaption
{
    QString title;                           ///< In a pair: "Before" or "After", and every difference.
    QString settings;                        ///< The design and the faults that the title does not name.
    QString result;                          ///< "5 duplicated"
    QString totals;                          ///< "requests: 96, kills: 22"
    VerdictTone tone = VerdictTone::Neutral; ///< Of the result. Never Good: only the headline may call a run safe.
};

/// The baseline, if there is one, and then the run.
QList<TrafficSummary> withBaseline(const Baseline &baseline, const TrafficSummary &run);
/// For one run or a pair.
QList<TrafficCaption> trafficCaptions(const QList<TrafficSummary> &runs);
/// How many things differ in a pair: settings, power cuts, deletions and kills by hand. It needs no cells.
qsizetype differenceCount(const TrafficSummary &before, const TrafficSummary &after);
/// Whether the runs are about backoff or jitter.
bool isAboutRetryTiming(const QList<TrafficSummary> &runs);

} // namespace retrylab
