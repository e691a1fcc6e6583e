#include "trace/tracewriter.h"

#include <algorithm>
#include <tuple>
#include <utility>

namespace retrylab {

namespace {

auto laneOrder(const TraceLane &lane)
{
    return std::tuple(std::max(lane.kind, TraceLane::Kind::Worker), lane.owner, lane.kind, lane.slot);
}

} // namespace

void TraceWriter::reserveLane(const TraceLane &reserved)
{
    const int index = lane(reserved);
    m_trace.lanes[index].isShown = false;
}

int TraceWriter::lane(const TraceLane &wanted)
{
    QList<TraceLane> &lanes = m_trace.lanes;
    const qsizetype index = std::ranges::find(std::as_const(lanes), laneOrder(wanted), laneOrder) - lanes.cbegin();
    if (index == lanes.size()) {
        lanes << wanted;
        m_bars << TraceBar::State::Idle;
    } else if (!lanes[index].isShown) {
        lanes[index] = wanted;
    }
    return int(index);
}

int TraceWriter::freeLane(TraceLane wanted)
{
    while (m_bars[lane(wanted)] != TraceBar::State::Idle)
        ++wanted.slot;
    return lane(wanted);
}

TraceRow &TraceWriter::append(const TraceRow &row)
{
    TraceRow &added = m_trace.rows.emplace_back(row);
    for (int lane = 0; lane < m_bars.size(); ++lane) {
        if (m_bars[lane] != TraceBar::State::Idle)
            added.bars.append({lane, m_bars[lane], m_bars[lane]});
    }
    return added;
}

void TraceWriter::setBar(int lane, TraceBar::State state)
{
    if (std::exchange(m_bars[lane], state) == state || m_trace.rows.isEmpty())
        return;
    QList<TraceBar> &bars = m_trace.rows.last().bars;
    if (const auto own = std::ranges::find(bars, lane, &TraceBar::lane); own != bars.end())
        own->below = state;
    else
        bars.append({.lane = lane, .below = state});
}

void TraceWriter::endAllBars()
{
    for (int lane = 0; lane < m_bars.size(); ++lane)
        setBar(lane, TraceBar::State::Idle);
}

RunTrace TraceWriter::finish() const
{
    RunTrace trace = m_trace;
    std::ranges::stable_sort(trace.lanes, {}, laneOrder);
    QList<int> moved;
    for (const TraceLane &lane : m_trace.lanes)
        moved << int(std::ranges::find(trace.lanes, laneOrder(lane), laneOrder) - trace.lanes.begin());
    for (TraceRow &row : trace.rows) {
        row.lane = moved[row.lane];
        row.target = moved.value(row.target, -1);
        for (TraceBar &bar : row.bars)
            bar.lane = moved[bar.lane];
    }
    return trace;
}

} // namespace retrylab
