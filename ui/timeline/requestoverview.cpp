#include "timeline/requestrows.h"

#include "i18n/contexts.h"
#include "i18n/duration.h"
#include "timeline/requestlabels.h"
#include "timeline/timelinemodel.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace retrylab {

namespace {

constexpr qsizetype kMaxCells = 400; ///< With more requests, each cell shows the worst verdict of several.
constexpr int kHistogramBins = 60;
// In lines of text.
constexpr qreal kMaxCellSize = 2;
constexpr qreal kOverviewWidth = 32, kOverviewHeight = 12; ///< Smaller scenes are scaled down.
constexpr qreal kOverviewFigureHeight = 18;
constexpr qreal kMinHistogramHeight = 4.6, kMaxHistogramHeight = 9;

/// Returns the height that the cells take.
qreal addRequestCells(Scene &scene, const QRectF &area, const TimelineModel &model, const SceneFont &font, qsizetype position)
{
    const RequestLog &log = model.requests();
    const qsizetype rows = log.rows().size();
    const qsizetype expected = std::max(rows, qsizetype(model.experiment().clients) * model.experiment().requestsEach);
    const qsizetype perCell = (expected + kMaxCells - 1) / kMaxCells, cells = (expected + perCell - 1) / perCell;
    qreal size = font.em() * kMaxCellSize;
    const auto columns = [&] { return std::max<qsizetype>(1, qsizetype(area.width() / size)); };
    const auto height = [&] { return std::ceil(qreal(cells) / qreal(columns())) * size; };
    while (size > 2 && height() > area.height())
        size *= 0.97;
    for (qsizetype cell = 0; cell * perCell < rows; ++cell) {
        qsizetype row = cell * perCell;
        std::optional<Judgement> verdict = log.verdictAt(log.rows()[row], position);
        for (qsizetype other = row + 1; other < std::min(rows, (cell + 1) * perCell); ++other) {
            const std::optional<Judgement> next = log.verdictAt(log.rows()[other], position);
            const Verdict worst = verdict.value_or(Verdict::Nothing).verdict;
            if (worse(worst, next.value_or(Verdict::Nothing).verdict) != worst) {
                verdict = next;
                row = other;
            }
        }
        const qsizetype line = cell / columns(), column = cell % columns();
        const QRectF rect(area.left() + qreal(column) * size, area.top() + qreal(line) * size, size * 0.9, size * 0.9);
        const Tone tone = verdict ? requestTone(verdict) : Tone::Faint;
        // Only the exceptions get a sign, so that they stand out. Without room for one, they are solid.
        QString sign = verdict && tone != Tone::Good ? verdictSign(*verdict) : QString();
        const bool hasRoom = font.width(sign, tone) <= rect.width() && font.em() <= rect.height();
        const SceneShape::Kind kind = tone == Tone::Bad && !hasRoom ? SceneShape::Kind::Bar : SceneShape::Kind::Cell;
        if (!hasRoom)
            sign.clear();
        scene.shapes << SceneShape{kind, tone, rect, sign, {.client = log.rows()[row].client, .row = int(row)}};
    }
    return height();
}

/// Shows whether retries come in bursts or are spread out by backoff and jitter.
void addAttemptHistogram(Scene &scene, const QRectF &area, const TimelineModel &model, const SceneFont &font, qsizetype position)
{
    qint64 lastMs = 1;
    for (const RequestLog::Row &row : model.requests().rows())
        lastMs = std::max(lastMs, model.event(row.attempts.constLast().sent).labMs);
    struct Bin
    {
        int first = 0;
        int retries = 0;
    };
    std::array<Bin, kHistogramBins> bins{};
    Bin total;
    int peak = 1;
    for (const RequestLog::Row &row : model.requests().rows()) {
        for (const RequestLog::Attempt &attempt : row.attempts) {
            if (attempt.sent >= position)
                break;
            const qreal share = std::clamp(qreal(model.event(attempt.sent).labMs) / qreal(lastMs), 0.0, 1.0);
            Bin &bin = bins[std::size_t(share * (kHistogramBins - 1))];
            const auto member = &attempt == &row.attempts.constFirst() ? &Bin::first : &Bin::retries;
            ++(bin.*member);
            ++(total.*member);
            peak = std::max(peak, bin.first + bin.retries);
        }
    }
    const qreal em = font.em(), legendY = area.top() + em / 2, axis = area.bottom() - em * 1.15;
    qreal x = area.left();
    const auto addLegend = [&](Tone tone, const QString &text) {
        scene.shapes << SceneShape{SceneShape::Kind::Bar, tone, QRectF(x, legendY - em * 0.35, em * 0.7, em * 0.7)};
        scene.shapes << font.label(text, Tone::Plain, x + em, legendY);
        x = scene.shapes.constLast().rect.right() + em;
    };
    addLegend(Tone::Faint, TimelineText::tr("first attempts: %1").arg(total.first));
    addLegend(Tone::Warn, TimelineText::tr("retries: %1").arg(total.retries));
    const qreal binWidth = area.width() / kHistogramBins, unit = (axis - area.top() - em * 1.3) / peak;
    for (int i = 0; i < kHistogramBins; ++i) {
        const Bin &bin = bins[std::size_t(i)];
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
    scene.shapes << font.label(title, Tone::Dim, area.center().x() - font.width(title) / 2, labelY);
    scene.shapes << font.label(end, Tone::Dim, area.right() - font.width(end), labelY);
}

} // namespace

Scene layOutRequestOverview(const TimelineModel &model, const SceneFont &font, const SceneOptions &options)
{
    const qreal em = font.em();
    Scene scene;
    scene.followsPosition = true;
    scene.scale = std::min(options.maxScale, std::max(options.minScale, options.size.width() / (em * kOverviewWidth)));
    if (options.hasHeight())
        scene.scale = std::min(scene.scale, options.size.height() / (em * kOverviewHeight));
    scene.size = QSizeF(options.size.width() / scene.scale,
                        options.hasHeight() ? options.size.height() / scene.scale : em * kOverviewFigureHeight);
    const qreal width = scene.size.width() - 2;
    qreal y = addRequestTotals(scene, model, font, options);
    const QRectF cells(1, y, width, scene.size.height() - y - em * (kMinHistogramHeight + 0.4));
    y += addRequestCells(scene, cells, model, font, options.position) + em * 0.3;
    const qreal height = std::min(em * kMaxHistogramHeight, scene.size.height() - 1 - y);
    addAttemptHistogram(scene, QRectF(1, y, width, height), model, font, options.position);
    scene.size.setHeight(y + height + 1);
    return scene;
}

} // namespace retrylab
