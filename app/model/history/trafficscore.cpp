#include "model/history/trafficscore.h"

#include <algorithm>

namespace retrylab {

void TrafficScore::countCells(const QList<RequestCell> &cells)
{
    using enum RequestState;
    byState = {};
    for (const RequestCell &cell : cells)
        ++byState[std::size_t(cell.state)];
    once = count(Once) + count(Survived) + count(Repaired) + count(Uncertain) + count(Unanswered);
    duplicate = count(Duplicated) + count(DuplicatedAndLost);
    lost = count(Lost) + count(DuplicatedAndLost);
    pending = hasEnded ? count(Unsent) : 0;
    other = count(NotDone) + count(Deleted) + count(GaveUp) + count(HalfDone) + count(ReusedId) + count(Corrupt) + pending;
    requests = once + duplicate + count(Lost) + other;
}

std::optional<Verdict> TrafficScore::harm() const
{
    if (count(RequestState::Corrupt) > 0)
        return Verdict::Corrupt;
    if (lost + duplicate > 0)
        return lost > 0 ? Verdict::Lost : Verdict::Duplicate;
    if (count(RequestState::ReusedId) > 0)
        return Verdict::ReusedId;
    return count(RequestState::HalfDone) > 0 ? std::optional(Verdict::Half) : std::nullopt;
}

TrafficScore totalsOf(const Moment &moment)
{
    return {.kills = moment.totals().kills,
            .lostReplies = moment.totals().lostReplies,
            .retries = moment.totals().retries,
            .deletedRecords = moment.deletedRecords(),
            .fsyncs = moment.fsyncs(),
            .hasLostPower = moment.hasLostPower(),
            .hasEnded = moment.hasEnded()};
}

TrafficSummary summarizeTraffic(const Moment &moment, const QList<Event> &events)
{
    const QList<RequestCell> cells = requestCells(moment);
    TrafficScore score = totalsOf(moment);
    score.countCells(cells);
    for (qsizetype i = 0; score.other > 0 && i < cells.size(); ++i) {
        const RequestState state = cells[i].state;
        if (state == RequestState::GaveUp || state == RequestState::HalfDone || state == RequestState::Corrupt)
            score.gaveUp += int(moment.assessment().requests()[i].hasGivenUp);
    }
    AttemptTimes times;
    for (const Event &event : events) {
        if (event.kind == EventKind::RequestSent)
            (event.tryNo > 1 ? times.retries : times.first) << event.labMs;
    }
    TrafficSummary summary{moment.experiment(), score, cells, times};
    if (const auto &kill = moment.kill(); kill && kill->powerCut && kill->byHand && summary.experiment.fault.cutsPower())
        summary.experiment.fault.place = {}; // A cut by hand came first.
    return summary;
}

Baseline asBaseline(const Recording &run)
{
    return std::make_shared<const TrafficSummary>(summarizeTraffic(endOf(run), run.events));
}

TrafficScore scoreOf(const Moment &moment)
{
    return summarizeTraffic(moment).score;
}

bool isAcknowledgement(const Event &event)
{
    return event.kind == EventKind::Replied && event.reply->acknowledges() && !event.late && !event.lost;
}

} // namespace retrylab
