#pragma once

#include "model/history/moment.h"

namespace retrylab {

/// The counts of a traffic run. The four outcomes add up to `requests`.
struct TrafficScore
{
    int requests = 0; ///< Without the pending ones.
    int once = 0;
    int duplicate = 0;
    int lost = 0;
    int other = 0; ///< Not done or half done. In a corrupt database, every request.
    int kills = 0;
    int retries = 0;
    qint64 fsyncs = 0;
    bool hasLostPower = false;
    Verdict verdict = Verdict::Nothing; ///< The worst among `requests`.
    bool operator==(const TrafficScore &) const = default;
};

/// One run on the scoreboard.
struct ScoreRow
{
    Experiment experiment;
    TrafficScore score;
    bool operator==(const ScoreRow &) const = default;
};

/// The requests without an outcome yet, by their number in the assessment: a client is still trying, or a process is still doing
/// the work that it has acknowledged. A duplicate is never pending.
QSet<int> pendingRequests(const Moment &moment);
TrafficScore scoreOf(const Moment &moment);
/// A success reply has reached a client that was waiting for it.
bool isAcknowledgement(const Event &event);

} // namespace retrylab
