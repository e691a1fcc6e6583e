#pragma once

#include "model/history/moment.h"
#include "model/history/requeststate.h"

#include <array>

namespace retrylab {

/// The counts of a traffic run. The four outcomes add up to `requests`, except that a request can be both duplicated and lost.
struct TrafficScore
{
    int requests = 0; ///< Without those that are still being worked on.
    int once = 0;
    int duplicate = 0;
    int lost = 0;
    int other = 0;   ///< Not done, half done, pending, or accepted with a reused ID. In a corrupt database, every request.
    int pending = 0; ///< Those of `other` whose emails were still in the outbox when the run ended.
    int gaveUp = 0;  ///< Those of `other` whose clients used all their attempts.
    int kills = 0;
    int lostReplies = 0;
    int retries = 0;
    int deletedRecords = 0;
    qint64 fsyncs = 0;
    bool hasLostPower = false;
    bool hasEnded = false;
    std::array<int, requestStateCount> byState{};

    int count(RequestState state) const { return byState[std::size_t(state)]; }
    /// Sets `byState`, `requests` and the four outcomes. It depends on `hasEnded`.
    void countCells(const QList<RequestCell> &cells);
    /// The worst harm that a request has, or Corrupt.
    std::optional<Verdict> harm() const;
    bool operator==(const TrafficScore &) const = default;
};

/// When the attempts of a run were sent, in milliseconds on the lab clock.
struct AttemptTimes
{
    QList<qint64> first, retries;

    bool operator==(const AttemptTimes &) const = default;
};

/// What is needed to show a traffic run beside another one, without its events.
struct TrafficSummary
{
    Experiment experiment;
    TrafficScore score;
    QList<RequestCell> cells = {};
    AttemptTimes times = {};

    bool operator==(const TrafficSummary &) const = default;
};

/// `events` are only needed for the attempt times.
TrafficSummary summarizeTraffic(const Moment &moment, const QList<Event> &events = {});
Baseline asBaseline(const Recording &run);
/// Without the counts that come from the cells.
TrafficScore totalsOf(const Moment &moment);
TrafficScore scoreOf(const Moment &moment);
/// A success reply has reached a client that was waiting for it.
bool isAcknowledgement(const Event &event);

} // namespace retrylab
