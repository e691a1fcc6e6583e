#include "trace/repetition.h"

#include "support/i18n/contexts.h"

#include <algorithm>
#include <iterator>
#include <span>
#include <tuple>
#include <utility>

namespace retrylab {

namespace {

using RowSpan = std::span<const TraceRow>;

bool mayBeShortened(const TraceRow &row)
{
    return row.provenAt < 0 && row.kind != TraceRow::Kind::Kill &&
           (row.change.isEmpty() || row.changeKind == TraceRow::Change::Unchanged);
}

/// The rows of the attempt that starts with the first of `rows`, up to anyone else's. Empty if none starts there.
RowSpan leadingAttempt(RowSpan rows)
{
    if (rows.empty() || rows.front().kind != TraceRow::Kind::Request || rows.front().arrow != TraceRow::Arrow::Delivered)
        return {};
    const auto end = std::find_if(rows.begin() + 1, rows.end(), [&first = rows.front()](const TraceRow &row) {
        return row.kind == TraceRow::Kind::Request || row.client != first.client || row.attempt != first.attempt;
    });
    return {rows.begin(), end};
}

/// The details of messages and timeouts are a worker's number or a backoff, which may differ.
bool isSameCourse(const TraceRow &one, const TraceRow &other)
{
    return mayBeShortened(other) && one.kind == other.kind && one.arrow == other.arrow && one.change == other.change &&
           (one.kind == TraceRow::Kind::Request || one.caption == other.caption) &&
           (one.kind != TraceRow::Kind::Step || one.detail == other.detail);
}

TraceRow groupRow(RowSpan model, RowSpan repeats, bool isQueue)
{
    const TraceRow &first = repeats.front(), &last = repeats.back();
    const auto reply = std::ranges::find(model, TraceRow::Kind::Reply, &TraceRow::kind);
    const QString outcome = reply == model.end() || reply->arrow == TraceRow::Arrow::Lost ? model.back().caption : reply->caption;
    TraceRow group{.kind = TraceRow::Kind::Group,
                   .event = first.event,
                   .lastEvent = last.lastEvent,
                   .lane = first.lane,
                   .actor = first.actor,
                   .caption = (isQueue ? TimelineText::tr("deliveries %1 to %2: %3") : TimelineText::tr("attempts %1 to %2: %3"))
                                  .arg(QString::number(first.attempt), QString::number(last.attempt), outcome),
                   .detail = TimelineText::tr("same steps as above"),
                   .client = first.client,
                   .attempt = first.attempt,
                   .count = last.attempt - first.attempt + 1,
                   .bars = first.bars};
    group.bars.removeIf([&first](const TraceBar &bar) { return bar.lane == first.target; });
    return group;
}

bool isFinishedAttempt(RowSpan attempt)
{
    const auto isRunning = [&](const TraceBar &bar) {
        return bar.lane == attempt.front().target && bar.below != TraceBar::State::Idle;
    };
    return attempt.size() > 1 && std::ranges::none_of(attempt.back().bars, isRunning);
}

} // namespace

void groupRepeatedAttempts(RunTrace &trace, bool isQueue)
{
    QList<TraceRow> kept;
    for (RowSpan rest(trace.rows.constData(), std::size_t(trace.rows.size())); !rest.empty();) {
        const RowSpan model = leadingAttempt(rest);
        const std::size_t length = std::max<std::size_t>(model.size(), 1);
        std::ranges::copy(rest.first(length), std::back_inserter(kept));
        rest = rest.subspan(length);
        std::size_t repeats = 0;
        for (; isFinishedAttempt(model); ++repeats) {
            const RowSpan next = leadingAttempt(rest.subspan(repeats * length));
            if (!std::ranges::equal(model, next, isSameCourse) || next.front().client != model.front().client ||
                next.front().attempt != model.front().attempt + int(repeats) + 1 || next.front().request != model.front().request)
                break;
        }
        if (repeats < 2)
            continue;
        kept << groupRow(model, rest.first(repeats * length), isQueue);
        rest = rest.subspan(repeats * length);
    }
    trace.rows = kept;
}

void mergeOtherClients(RunTrace &trace)
{
    const auto isOthers = [&trace](const TraceRow &row) { return trace.lanes[row.lane].owner == TraceLane::otherClients; };
    const auto content = [](const TraceRow &row) { return std::tie(row.kind, row.lane, row.caption, row.detail, row.change); };
    QList<TraceRow> kept;
    QList<int> clients; // Of the last row.
    for (const TraceRow &row : std::as_const(trace.rows)) {
        if (kept.isEmpty() || !isOthers(row) || content(kept.constLast()) != content(row) || !mayBeShortened(row) ||
            !mayBeShortened(kept.constLast()) || clients.contains(row.client)) {
            kept << row;
            clients = {row.client};
            continue;
        }
        clients << row.client;
        kept.last().count = int(clients.size());
        kept.last().lastEvent = row.lastEvent;
        kept.last().client = -1;
    }
    for (TraceRow &row : kept) {
        if (!isOthers(row))
            continue;
        const QString actor = std::exchange(row.actor, {});
        const bool isOfWorkers = row.kind == TraceRow::Kind::Step;
        const QString several = (isOfWorkers ? TimelineText::tr("%1 more workers") : TimelineText::tr("%1 more")).arg(row.count);
        row.caption = TimelineText::tr("%1: %2").arg(row.count > 1 ? several : actor, row.caption);
    }
    trace.rows = kept;
}

} // namespace retrylab
