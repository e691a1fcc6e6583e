#include "views/timeline/requestrows.h"

#include "support/i18n/contexts.h"
#include "support/i18n/duration.h"
#include "support/i18n/ordinal.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/requestlabels.h"

#include <algorithm>
#include <cmath>
#include <limits>

namespace retrylab {

namespace {

constexpr qreal kMinRowScale = 0.66;
constexpr qsizetype kMaxRows = 30;
constexpr qreal kMinRowPitch = 1.35, kMaxRowPitch = 2.2; ///< In lines of text.
constexpr qreal kMinRowsWidth = 36;                      ///< In lines of text. Narrower scenes are scaled down.
constexpr qreal kLabelShare = 0.85;                      ///< The rest of a row's width shows durations.

enum class RowDetail { Full, Brief, Numbers };

/// A part of a row. Its width is `baseWidth` plus an amount that is proportional to its duration on the lab clock.
struct RowSegment
{
    Tone tone = Tone::Plain;
    bool isDashed = false;
    QStringList labels; ///< Alternatives, longest first. The first one that fits is shown.
    qreal baseWidth = 0;
    qint64 ms = 0;
    int event = -1;
    int tryNo = 0;
    bool followsAllRows = false; ///< It starts a retry by hand, which has no place on the clock of the other rows.
    qreal left = 0;              ///< Set by placeSegments().
};

struct RowSegments
{
    qint64 startMs = 0;
    QList<RowSegment> segments = {};
};

RowSegment attemptSegment(const TimelineModel &model, const RequestLog::Attempt &attempt, bool isRequestSafe, RowDetail detail,
                          const SceneFont &font)
{
    const Event *outcome = attempt.outcome < 0 ? nullptr : &model.event(attempt.outcome);
    const bool isAnswered = outcome && outcome->kind == EventKind::Replied && !outcome->lost;
    RowSegment segment;
    if (attempt.duplicated >= 0 || (outcome && !isAnswered))
        segment.tone = Tone::Bad;
    else if (isAnswered)
        segment.tone = !outcome->reply->acknowledges() ? Tone::Warn : isRequestSafe && !outcome->late ? Tone::Good : Tone::Plain;
    else
        segment.tone = attempt.ended < 0 ? Tone::Transaction : Tone::Plain;
    const QString number = QString::number(attempt.tryNo), result = attemptOutcome(model, attempt);
    const QString name = (model.isQueue() ? TimelineText::tr("delivery %1") : TimelineText::tr("attempt %1"))
                             .arg(ordinal(attempt.tryNo));
    const QString brief = isAnswered && !model.isQueue() ? replyWord(outcome->reply->kind) : result;
    segment.labels = result.isEmpty()
                         ? QStringList{name, number, number}
                         : QStringList{name + QStringLiteral(" · ") + result, number + QStringLiteral(" · ") + brief, number};
    segment.baseWidth = font.boxWidth(segment.labels[int(detail)], segment.tone) + font.em() * 0.2;
    return segment;
}

/// The attempt as far as it had come after the first `position` events.
RequestLog::Attempt attemptUntil(RequestLog::Attempt attempt, qsizetype position)
{
    for (int *event :
         {&attempt.received, &attempt.outcome, &attempt.ended, &attempt.backoff, &attempt.killed, &attempt.duplicated})
        *event = *event < position ? *event : -1;
    return attempt;
}

/// The row as its client saw it: each attempt waits for a worker, is handled, and may then time out and back off.
RowSegments segmentsOfRow(const TimelineModel &model, const RequestLog::Row &row, RowDetail detail, const SceneFont &font,
                          qsizetype position)
{
    const int last = int(std::min<qsizetype>(position, model.eventCount())) - 1;
    const auto msAt = [&model, last](int event) { return model.event(event < 0 ? last : event).labMs; };
    const Judgement verdict = model.requests().verdictAt(row, position).value_or(Verdict::Nothing);
    const bool isSafe = !isBad(verdict.verdict) && verdict.qualifier == Qualifier::None;
    RowSegments result{msAt(row.attempts.constFirst().sent)};
    for (const RequestLog::Attempt &whole : row.attempts) {
        if (whole.sent >= position)
            break;
        const RequestLog::Attempt attempt = attemptUntil(whole, position);
        qint64 now = msAt(attempt.sent);
        const qint64 end = std::max(now, msAt(attempt.ended));
        const auto add = [&](RowSegment segment, qint64 until, int event) {
            segment.ms = std::clamp(until, now, end) - now;
            segment.event = event;
            segment.tryNo = attempt.tryNo;
            now += segment.ms;
            result.segments << segment;
        };
        const int started = attempt.received < 0 ? attempt.outcome : attempt.received;
        add({Tone::Dim, true, {TimelineText::tr("waits for a worker"), TimelineText::tr("waits")}}, msAt(started), attempt.sent);
        result.segments.last().followsAllRows = attempt.extendsRun;
        add(attemptSegment(model, attempt, isSafe, detail, font), msAt(attempt.outcome),
            std::max(attempt.sent, attempt.received));
        if (attempt.killed >= 0 && attempt.killed != attempt.outcome) {
            const QString label = model.event(attempt.killed).relay ? TimelineText::tr("relay killed")
                                                                    : TimelineText::tr("killed");
            add({Tone::Bad, true, {label}, font.boxWidth(label, Tone::Bad) + font.em() * 0.2}, now, attempt.killed);
        }
        if (attempt.ended >= 0 && model.event(attempt.ended).kind == EventKind::ClientTimedOut) {
            const QString label = TimelineText::tr("timeout");
            add({Tone::Dim, true, {label}, detail == RowDetail::Full ? font.boxWidth(label) + font.em() * 0.2 : 0}, end,
                attempt.ended);
        }
        if (attempt.backoff >= 0) {
            const qint64 ms = model.event(attempt.backoff).ms;
            const QString duration = durationText(ms);
            // Short durations get the same base width, so that jitter shows as a difference in length.
            const qreal width = std::max(font.boxWidth(duration), font.boxWidth(durationText(888))) + font.em() * 0.2;
            result.segments.append({Tone::Warn,
                                    false,
                                    {TimelineText::tr("backoff %1").arg(duration), duration},
                                    detail == RowDetail::Numbers ? font.em() * 0.4 : width,
                                    ms,
                                    attempt.backoff,
                                    attempt.tryNo});
        }
    }
    if (const int cut = model.requests().powerCut(); row.finished >= 0 && row.finished < cut && cut < position) {
        // It came after the client's reply, and before any retry by hand.
        const QString label = TimelineText::tr("power cut");
        const auto later = std::ranges::find_if(result.segments, [cut](const RowSegment &one) { return one.event > cut; });
        result.segments.insert(later - result.segments.begin(),
                               {Tone::Bad, true, {label}, font.boxWidth(label, Tone::Bad) + font.em() * 0.2, 0, cut});
    }
    return result;
}

/// Sets the left edge of each segment, and returns the width of the longest row.
qreal placeSegments(QList<RowSegments> &rows, qreal perMs)
{
    QList<int> barriers; // Each one starts to the right of everything that happened before it.
    QList<qreal> ends;
    for (const RowSegments &row : std::as_const(rows)) {
        ends << qreal(row.startMs) * perMs;
        for (const RowSegment &segment : row.segments) {
            if (segment.followsAllRows)
                barriers << segment.event;
        }
    }
    std::ranges::sort(barriers);
    barriers << std::numeric_limits<int>::max();
    QList<qsizetype> next(rows.size());
    qreal width = 0;
    for (const int barrier : std::as_const(barriers)) {
        const qreal start = width;
        for (qsizetype i = 0; i < rows.size(); ++i) {
            for (; next[i] < rows[i].segments.size() && rows[i].segments[next[i]].event < barrier; ++next[i]) {
                RowSegment &segment = rows[i].segments[next[i]];
                segment.left = std::max(ends[i], start);
                ends[i] = segment.left + segment.baseWidth + qreal(segment.ms) * perMs;
                width = std::max(width, ends[i]);
            }
        }
    }
    return width;
}

/// Places the segments at the largest width of a millisecond at which every row fits, and returns that width. Returns nothing if
/// the labels alone take too much room.
std::optional<qreal> fitSegments(QList<RowSegments> &rows, qreal width)
{
    const qreal labels = placeSegments(rows, 0);
    if (labels > width * kLabelShare)
        return std::nullopt;
    qreal perMs = width / 50; // A run of a few milliseconds is not stretched across the scene.
    const qreal stretched = placeSegments(rows, perMs);
    if (stretched <= width)
        return perMs;
    qreal fitting = perMs * (width - labels) / (stretched - labels); // A lower bound, because the width is convex in perMs.
    for (int i = 0; i < 12; ++i) {
        const qreal middle = std::sqrt(fitting * perMs);
        (placeSegments(rows, middle) <= width ? fitting : perMs) = middle;
    }
    placeSegments(rows, fitting);
    return fitting;
}

void addRowSegments(Scene &scene, const RowSegments &row, const QRectF &area, qreal perMs, ShapeSource source,
                    const SceneFont &font)
{
    for (const RowSegment &segment : row.segments) {
        const qreal width = segment.baseWidth + qreal(segment.ms) * perMs;
        const QRectF box(area.left() + segment.left, area.top(), width - font.em() * 0.15, area.height());
        if (box.width() < font.em() * 0.2)
            continue;
        const auto label = std::ranges::find_if(
            segment.labels, [&](const QString &text) { return font.boxWidth(text, segment.tone) <= box.width(); });
        source.event = segment.event;
        source.tryNo = segment.tryNo;
        scene.shapes << SceneShape{.kind = SceneShape::Kind::Box,
                                   .tone = segment.tone,
                                   .rect = box,
                                   .text = label == segment.labels.end() ? QString() : *label,
                                   .source = source,
                                   .isDashed = segment.isDashed};
    }
}

std::optional<Scene> layOutRowsAt(RowDetail detail, qreal maxScale, const TimelineModel &model, const SceneFont &font,
                                  const SceneOptions &options)
{
    const RequestLog &log = model.requests();
    // Decided by the rows to come, so that the kind of diagram does not change during a run.
    const qsizetype expected = std::max<qsizetype>(log.rows().size(), model.experiment().plannedRequests());
    const qreal em = font.em();
    Scene scene;
    scene.followsPosition = true;
    const qreal minScale = std::max(kMinRowScale, options.minScale);
    scene.scale = std::max(minScale, std::min(maxScale, options.size.width() / (em * kMinRowsWidth)));
    if (options.hasHeight())
        scene.scale = std::min(scene.scale, options.size.height() / (em * (qreal(expected) * kMinRowPitch + 1.8)));
    if (expected > kMaxRows || scene.scale < minScale)
        return std::nullopt;
    scene.size.setWidth(options.size.width() / scene.scale);
    const qreal top = addRequestTotals(scene, model, font, options);
    const qreal pitch = options.hasHeight()
                            ? std::min(em * kMaxRowPitch, (options.size.height() / scene.scale - top) / qreal(expected))
                            : em * 1.6;
    if (pitch < em * 1.2)
        return std::nullopt;
    scene.size.setHeight(top + pitch * qreal(log.rows().size()));

    qreal titleWidth = 0, verdictWidth = font.boxWidth(requestStatus(std::nullopt));
    for (int i = 0; i < log.rows().size(); ++i)
        titleWidth = std::max(titleWidth, font.width(requestTitle(model, i)) + em);
    // Wide enough for the usual verdicts, so that the rows rarely move during a run.
    QList<std::optional<Judgement>> verdicts{Verdict::Nothing, Verdict::Duplicate, Verdict::Corrupt};
    for (const RequestLog::Row &row : log.rows())
        verdicts << log.verdictAt(row, options.position);
    for (const std::optional<Judgement> &verdict : std::as_const(verdicts))
        verdictWidth = std::max(verdictWidth, font.boxWidth(requestStatus(verdict), requestTone(verdict)));
    const qreal verdictLeft = scene.size.width() - verdictWidth - em * 0.3, width = verdictLeft - titleWidth - em * 0.5;

    QList<RowSegments> rows;
    for (const RequestLog::Row &row : log.rows())
        rows << segmentsOfRow(model, row, detail, font, options.position);
    const std::optional<qreal> perMs = fitSegments(rows, width);
    if (!perMs)
        return std::nullopt;

    const qreal height = std::min(em * 1.45, pitch - em * 0.18);
    for (int i = 0; i < rows.size(); ++i) {
        const ShapeSource source{.client = log.rows()[i].client, .row = i};
        const qreal y = top + pitch * (i + 0.5);
        scene.shapes << SceneShape{
            SceneShape::Kind::Area, Tone::Plain, QRectF(1, y - pitch / 2, scene.size.width() - 2, pitch), {}, source};
        scene.shapes << SceneShape{
            .kind = SceneShape::Kind::Line, .tone = Tone::Faint, .line = QLineF(titleWidth, y, verdictLeft, y), .lineWidth = 1};
        const QString title = requestTitle(model, i);
        scene.shapes << font.label(title, Tone::Plain, titleWidth - em * 0.5 - font.width(title), y);
        addRowSegments(scene, rows[i], QRectF(titleWidth, y - height / 2, width, height), *perMs, source, font);
        const std::optional<Judgement> verdict = log.verdictAt(log.rows()[i], options.position);
        scene.shapes << SceneShape{SceneShape::Kind::Box, requestTone(verdict),
                                   QRectF(verdictLeft, y - height / 2, verdictWidth, height), requestStatus(verdict)};
    }
    return scene;
}

} // namespace

std::optional<Scene> layOutRequestRows(const TimelineModel &model, const SceneFont &font, const SceneOptions &options)
{
    for (const auto &[detail, scale] :
         {std::pair(RowDetail::Full, 1.0), std::pair(RowDetail::Brief, 1.0), std::pair(RowDetail::Brief, 0.85),
          std::pair(RowDetail::Brief, 0.72), std::pair(RowDetail::Numbers, 1.0)}) {
        if (std::optional<Scene> scene = layOutRowsAt(detail, scale * options.maxScale, model, font, options))
            return scene;
    }
    return std::nullopt;
}

} // namespace retrylab
