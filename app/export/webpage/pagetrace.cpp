#include "export/webpage/pagetrace.h"

#include "support/i18n/contexts.h"
#include "trace/tracecaptions.h"

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace retrylab {

void RunReader::advanceTo(qsizetype position)
{
    for (; m_position < std::min(position, m_run.events.size()); ++m_position) {
        m_now.apply(m_run.events[m_position]);
        m_index.add(m_run.events[m_position], m_now);
    }
}

RunTrace RunReader::trace(int request) const
{
    const bool isSent = request < m_now.assessment().requestCount();
    return buildTrace(m_run.events, m_index, m_now, {.request = isSent ? request : -1, .hasFixedColumns = true});
}

RunTrace coveredTrace(const Recording &run, qsizetype position)
{
    constexpr int clientLane = 0, serverLane = 1;
    RunReader reader(run);
    reader.advanceTo(position);
    RunTrace known{.lanes = {{.title = clientName(run.experiment, 0)},
                             {.kind = TraceLane::Kind::Worker, .title = TimelineText::tr("worker")}},
                   .rows = {}};
    for (const TraceRow &row : reader.trace(-1).rows) {
        const Event &event = run.events[row.event];
        TraceRow own{row.kind, -1, -1, clientLane, row.actor, row.caption};
        if (event.kind == EventKind::RequestSent) {
            own.arrow = TraceRow::Arrow::Sent;
            own.target = serverLane;
        } else if (event.kind != EventKind::ClientTimedOut && (event.kind != EventKind::Replied || event.lost || event.late)) {
            continue;
        }
        known.rows << own;
    }
    return known;
}

QJsonObject traceJson(const RunTrace &trace, int differingEvent, JsonPool<QString> &texts)
{
    QJsonArray lanes, rows;
    for (const TraceLane &lane : trace.lanes)
        lanes.append(QJsonArray{int(lane.kind), texts(lane.title), texts(lane.shortTitle()), lane.column});
    int previous = 0;
    for (const TraceRow &row : trace.rows) {
        QJsonArray bars;
        for (const TraceBar &bar : row.bars)
            bars.append(QJsonArray{bar.lane, int(bar.above), int(bar.below)});
        const QStringList words{row.actor, row.caption, row.detail, row.change, row.proof, row.text(0), row.text(RunTrace::end)};
        rows.append(QJsonArray{int(row.kind), row.event - std::exchange(previous, row.event), row.position() - row.event,
                               row.lane, row.target, int(row.arrow), int(row.changeKind), row.provenAt, bars, texts(words),
                               int(row.isSafeguard), trace.columnOf(row)});
    }
    return {{u"lanes"_s, lanes},
            {u"columns"_s, texts(trace.columns)},
            {u"rows"_s, rows},
            {u"differs"_s, trace.firstRowFrom(differingEvent)}};
}

} // namespace retrylab
