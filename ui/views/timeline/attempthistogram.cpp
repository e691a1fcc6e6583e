#include "views/timeline/attempthistogram.h"

#include "support/i18n/contexts.h"
#include "support/i18n/duration.h"
#include "views/timeline/model/timelinemodel.h"

#include <QLocale>

#include <algorithm>

namespace retrylab {

namespace {

constexpr int kHistogramBins = 60;
constexpr int kFineHistogramBins = 180, kMaxAttemptsInFineBins = 20; ///< A few attempts each get a bar of their own.

struct AttemptBin
{
    int first = 0;
    int retries = 0;
};

QList<AttemptBin> attemptBins(const AttemptTimes &times, qint64 lastMs, int count)
{
    QList<AttemptBin> bins(count);
    const auto binOf = [&](qint64 ms) -> AttemptBin & {
        return bins[qsizetype(std::clamp(qreal(ms) / qreal(lastMs), 0.0, 1.0) * (count - 1))];
    };
    for (const qint64 ms : times.first)
        ++binOf(ms).first;
    for (const qint64 ms : times.retries)
        ++binOf(ms).retries;
    return bins;
}

} // namespace

AttemptTimes attemptTimes(const TimelineModel &model, qsizetype position)
{
    AttemptTimes times;
    for (const RequestLog::Row &row : model.requests().rows()) {
        for (const RequestLog::Attempt &attempt : row.attempts) {
            if (attempt.sent < position)
                (attempt.tryNo > 1 ? times.retries : times.first) << model.event(attempt.sent).labMs;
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
    const auto isFew = [](const AttemptTimes &one) { return one.first.size() + one.retries.size() <= kMaxAttemptsInFineBins; };
    const int binCount = std::ranges::all_of(scale, isFew) ? kFineHistogramBins : kHistogramBins;
    int peak = 1;
    for (const AttemptTimes &one : scale) {
        for (const AttemptBin &bin : attemptBins(one, lastMs, binCount))
            peak = std::max(peak, bin.first + bin.retries);
    }
    const auto bins = attemptBins(times, lastMs, binCount);
    const qreal em = font.em(), legendY = area.top() + em / 2, axis = area.bottom() - em * 1.15;
    qreal x = area.left();
    const auto addLegend = [&](Tone tone, const QString &text) {
        scene.shapes << SceneShape{SceneShape::Kind::Bar, tone, QRectF(x, legendY - em * 0.35, em * 0.7, em * 0.7)};
        scene.shapes << font.label(text, Tone::Plain, x + em, legendY);
        x = scene.shapes.constLast().rect.right() + em;
    };
    const QString first = TimelineText::tr("first attempts: %1").arg(QLocale().toString(times.first.size()));
    const QString retries = TimelineText::tr("retries: %1").arg(QLocale().toString(times.retries.size()));
    if (font.width(first) + font.width(retries) + 3 * em <= area.width())
        addLegend(Tone::Faint, first);
    addLegend(Tone::Warn, retries);
    const qreal binWidth = area.width() / binCount, unit = (axis - area.top() - em * 1.3) / peak;
    for (int i = 0; i < binCount; ++i) {
        const AttemptBin &bin = bins[i];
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
    const QString shown = font.fitted(font.width(title) <= room ? title : TimelineText::tr("time"), Tone::Dim, room);
    scene.shapes << font.label(shown, Tone::Dim, area.left() + 1.5 * em + (room - font.width(shown)) / 2, labelY);
    scene.shapes << font.label(end, Tone::Dim, area.right() - font.width(end), labelY);
}

} // namespace retrylab
