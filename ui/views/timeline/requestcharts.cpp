#include "views/timeline/requestcharts.h"

#include "support/i18n/contexts.h"
#include "support/i18n/duration.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/requestlabels.h"

#include <algorithm>
#include <array>

namespace retrylab {

namespace {

constexpr int kHistogramBins = 60;

struct AttemptBin
{
    int first = 0;
    int retries = 0;
};

std::array<AttemptBin, kHistogramBins> attemptBins(const AttemptTimes &times, qint64 lastMs)
{
    std::array<AttemptBin, kHistogramBins> bins{};
    const auto binOf = [&](qint64 ms) -> AttemptBin & {
        return bins[std::size_t(std::clamp(qreal(ms) / qreal(lastMs), 0.0, 1.0) * (kHistogramBins - 1))];
    };
    for (const qint64 ms : times.first)
        ++binOf(ms).first;
    for (const qint64 ms : times.retries)
        ++binOf(ms).retries;
    return bins;
}

} // namespace

void addRequestCells(Scene &scene, const CellGrid &grid, qsizetype rows, const TimelineModel &model, const SceneFont &font,
                     qsizetype position)
{
    const RequestLog &log = model.requests();
    const auto verdictOf = [&](qsizetype row) { return log.verdictAt(log.rows()[row], position); };
    const qsizetype perCell = grid.requestsPerCell;
    for (qsizetype cell = 0; cell * perCell < rows; ++cell) {
        qsizetype row = cell * perCell;
        std::optional<Judgement> verdict = verdictOf(row);
        for (qsizetype other = row + 1; other < std::min(rows, (cell + 1) * perCell); ++other) {
            const std::optional<Judgement> next = verdictOf(other);
            const Verdict worst = verdict.value_or(Verdict::Nothing).verdict;
            if (worse(worst, next.value_or(Verdict::Nothing).verdict) != worst) {
                verdict = next;
                row = other;
            }
        }
        const qsizetype line = cell / grid.columns, column = cell % grid.columns;
        const QPointF corner = grid.origin + QPointF(qreal(column) * grid.pitch.width(), qreal(line) * grid.pitch.height());
        const QRectF rect(corner, grid.pitch - QSizeF(1, 1) * grid.pitch.height() * 0.1);
        const Tone tone = verdict ? requestTone(verdict) : Tone::Faint;
        // Only the exceptions get a sign, so that they stand out. Without room for one, they are solid.
        QString sign = verdict && tone != Tone::Good ? verdictSign(*verdict) : QString();
        const bool hasRoom = font.width(sign, tone) <= rect.width() && font.em() <= rect.height();
        const SceneShape::Kind kind = tone == Tone::Bad && !hasRoom ? SceneShape::Kind::Bar : SceneShape::Kind::Cell;
        if (!hasRoom)
            sign.clear();
        scene.shapes << SceneShape{kind, tone, rect, sign, {.client = log.rows()[row].client, .row = int(row)}};
    }
}

AttemptTimes attemptTimes(const TimelineModel &model, qsizetype position)
{
    AttemptTimes times;
    for (const RequestLog::Row &row : model.requests().rows()) {
        for (const RequestLog::Attempt &attempt : row.attempts) {
            if (attempt.sent < position)
                (&attempt == &row.attempts.constFirst() ? times.first : times.retries) << model.event(attempt.sent).labMs;
        }
    }
    return times;
}

void addAttemptHistogram(Scene &scene, const QRectF &area, const AttemptTimes &times, const QList<AttemptTimes> &scale,
                         const SceneFont &font)
{
    qint64 lastMs = 1;
    for (const AttemptTimes &one : scale) {
        for (const qint64 ms : one.first + one.retries)
            lastMs = std::max(lastMs, ms);
    }
    int peak = 1;
    for (const AttemptTimes &one : scale) {
        for (const AttemptBin &bin : attemptBins(one, lastMs))
            peak = std::max(peak, bin.first + bin.retries);
    }
    const auto bins = attemptBins(times, lastMs);
    const qreal em = font.em(), legendY = area.top() + em / 2, axis = area.bottom() - em * 1.15;
    qreal x = area.left();
    const auto addLegend = [&](Tone tone, const QString &text) {
        scene.shapes << SceneShape{SceneShape::Kind::Bar, tone, QRectF(x, legendY - em * 0.35, em * 0.7, em * 0.7)};
        scene.shapes << font.label(text, Tone::Plain, x + em, legendY);
        x = scene.shapes.constLast().rect.right() + em;
    };
    addLegend(Tone::Faint, TimelineText::tr("first attempts: %1").arg(times.first.size()));
    addLegend(Tone::Warn, TimelineText::tr("retries: %1").arg(times.retries.size()));
    const qreal binWidth = area.width() / kHistogramBins, unit = (axis - area.top() - em * 1.3) / peak;
    for (int i = 0; i < kHistogramBins; ++i) {
        const AttemptBin &bin = bins[std::size_t(i)];
        qreal bottom = axis;
        for (const auto &[count, tone] : {std::pair(bin.first, Tone::Faint), std::pair(bin.retries, Tone::Warn)}) {
            if (count == 0)
                continue;
            const qreal height = std::max(1.5, count * unit);
            bottom -= height;
            scene.shapes << SceneShape{SceneShape::Kind::Bar, tone,
                                       QRectF(area.left() + i * binWidth, bottom, binWidth * 0.85, height)};
        }
    }
    scene.shapes << SceneShape{
        .kind = SceneShape::Kind::Line, .tone = Tone::Dim, .line = QLineF(area.left(), axis, area.right(), axis), .lineWidth = 1};
    const QString end = durationText(lastMs), title = TimelineText::tr("attempts sent over time");
    const qreal labelY = area.bottom() - em / 2;
    scene.shapes << font.label(QStringLiteral("0"), Tone::Dim, area.left(), labelY);
    const qreal room = area.width() - font.width(end) - 2 * em;
    const QString shown = font.fitted(title, Tone::Dim, room);
    scene.shapes << font.label(shown, Tone::Dim, area.left() + 1.5 * em + (room - font.width(shown)) / 2, labelY);
    scene.shapes << font.label(end, Tone::Dim, area.right() - font.width(end), labelY);
}

} // namespace retrylab
