#include "trace/repetition.h"

#include "support/i18n/contexts.h"
#include "support/i18n/duration.h"
#include "trace/tracecaptions.h"

#include <algorithm>
#include <span>

#include <QMap>
#include <QSet>

namespace retrylab {

namespace {

using RowSpan = std::span<const TraceRow>;

bool changesOrCrashes(const TraceRow &row)
{
    return row.kind == TraceRow::Kind::Kill || (!row.change.isEmpty() && row.changeKind != TraceRow::Change::Unchanged);
}

bool mayBeShortened(const TraceRow &row)
{
    return !row.isHighlighted() && !changesOrCrashes(row);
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

/// The waits are named, because they are what differs between the attempts.
QString groupDetail(RowSpan repeats)
{
    QList<qint64> waits;
    for (const TraceRow &row : repeats) {
        if (row.backoffMs > 0)
            waits << row.backoffMs;
    }
    if (waits.isEmpty())
        return TimelineText::tr("same steps as above");
    const auto [shortest, longest] = std::ranges::minmax(waits);
    if (shortest == longest)
        return TimelineText::tr("same steps, backoff %1").arg(durationText(longest));
    return TimelineText::tr("same steps, backoff %1 to %2").arg(durationText(shortest), durationText(longest));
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
                   .detail = groupDetail(repeats),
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

/// The index after the last lane if there is none.
int laneOfOtherClients(const RunTrace &trace)
{
    return int(std::ranges::find(trace.lanes, TraceLane::otherClients, &TraceLane::owner) - trace.lanes.begin());
}

/// "REPLAY job 1", or "6 × NEW, 2 × no reply". Replies of one kind are named without their results if those differ.
QString repliesText(const QList<std::optional<Reply>> &replies, const Experiment &experiment)
{
    QMap<QString, QStringList> byKind;
    for (const std::optional<Reply> &reply : replies) {
        const QString caption = reply ? replyCaption(experiment, *reply) : TimelineText::tr("no reply");
        byKind[caption.section(u':', 0, 0)] << caption;
    }
    QStringList parts;
    for (const auto &[kind, captions] : byKind.asKeyValueRange()) {
        const bool areEqual = captions.count(captions.constFirst()) == captions.size();
        const QString text = areEqual ? QString(captions.constFirst()).replace(kind + u':', kind) : kind;
        parts << (byKind.size() == 1 ? text : QStringLiteral("%1 × %2").arg(captions.size()).arg(text));
    }
    return parts.join(QStringLiteral(", "));
}

} // namespace

void groupRepeatedAttempts(RunTrace &trace, bool isQueue)
{
    QList<TraceRow> &rows = trace.rows;
    for (qsizetype next = 0; next < rows.size();) {
        const RowSpan model = leadingAttempt({rows.constData() + next, std::size_t(rows.size() - next)});
        const std::size_t length = std::max<std::size_t>(model.size(), 1);
        next += qsizetype(length);
        const RowSpan rest(rows.constData() + next, std::size_t(rows.size() - next));
        std::size_t repeats = 0;
        for (; isFinishedAttempt(model); ++repeats) {
            const RowSpan attempt = leadingAttempt(rest.subspan(repeats * length));
            if (!std::ranges::equal(model, attempt, isSameCourse) || attempt.front().client != model.front().client ||
                attempt.front().attempt != model.front().attempt + int(repeats) + 1 ||
                attempt.front().request != model.front().request)
                break;
        }
        if (repeats < 2)
            continue;
        const TraceRow group = groupRow(model, rest.first(repeats * length), isQueue);
        rows.remove(next, qsizetype(repeats * length) - 1);
        rows[next++] = group;
    }
}

void omitOtherClients(RunTrace &trace)
{
    const int lane = laneOfOtherClients(trace);
    if (lane == trace.lanes.size())
        return;
    QSet<QString> shownProofs;
    for (const TraceRow &row : std::as_const(trace.rows)) {
        if (row.lane != lane && row.isHighlighted())
            shownProofs << row.proof;
    }
    QList<TraceRow> kept;
    for (const TraceRow &row : std::as_const(trace.rows)) {
        const bool addsProof = row.isHighlighted() && !shownProofs.contains(row.proof);
        if (addsProof)
            shownProofs << row.proof;
        if (row.lane != lane || addsProof || changesOrCrashes(row))
            kept << row;
    }
    trace.rows = std::move(kept);
}

void countOtherClients(RunTrace &trace, const Experiment &experiment, const QList<std::optional<Reply>> &replies, int lastEvent)
{
    if (replies.isEmpty())
        return;
    trace.rows.append({.kind = TraceRow::Kind::Others,
                       .event = lastEvent,
                       .lastEvent = lastEvent,
                       .lane = laneOfOtherClients(trace),
                       .caption = TimelineText::tr("%1 more: %2").arg(replies.size()).arg(repliesText(replies, experiment)),
                       .count = int(replies.size())});
}

} // namespace retrylab
