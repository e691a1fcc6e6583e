#include "views/timeline/trafficscene.h"

#include "views/timeline/attempthistogram.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/trafficgrids.h"

#include <algorithm>

namespace retrylab {

namespace {

// In lines of text.
constexpr qreal kTrafficWidth = 33; ///< Narrower scenes are scaled down.
constexpr qreal kPartGap = 0.5, kMinTrafficHistogram = 5, kMaxTrafficHistogram = 10;
constexpr qreal kWantedCellRoom = 5; ///< The text grows only if the cells get this much more than their minimum.
constexpr qreal kShrinkStep = 0.96, kLegibleScale = 0.8, kSmallestScale = 0.2;

} // namespace

Scene layOutTraffic(const TimelineModel &model, const SceneFont &font, const SceneOptions &options)
{
    const qreal em = font.em(), gap = em * kPartGap;
    const Moment now = model.momentAt(options.position);
    const QList<TrafficSummary> runs = withBaseline(options.traffic.baseline, summarizeTraffic(now));
    const bool hasHistogram = options.traffic.showsHistogram.value_or(now.hasEnded() && isAboutRetryTiming(runs));
    qreal extra = hasHistogram ? em * kMinTrafficHistogram + gap : 0;

    Scene scene;
    scene.scale = std::min(options.maxScale, std::max(options.minScale, options.size.width() / (em * kTrafficWidth)));
    const auto layOutGrids = [&] {
        return TrafficGrids(runs, font, options.size.width() / scene.scale - 2, options.expectedRequests,
                            options.isInteractive && !options.isPresented);
    };
    if (options.hasHeight()) {
        scene.minHeight = (extra + layOutGrids().minHeight()) * std::min(kLegibleScale, options.minScale);
        const auto fits = [&](qreal spare) {
            return (extra + layOutGrids().minHeight() + spare) * scene.scale <= options.size.height();
        };
        const qreal usualScale = std::max(1.0, options.wantedScale);
        while (scene.scale > usualScale && !fits(em * kWantedCellRoom))
            scene.scale = std::max(usualScale, scene.scale * kShrinkStep);
        while (scene.scale > kSmallestScale && !fits(0))
            scene.scale *= kShrinkStep;
    }
    TrafficGrids grids = layOutGrids();
    if (!options.hasHeight())
        grids.keepSignsLegible();
    scene.size = QSizeF(options.size.width() / scene.scale,
                        options.hasHeight() ? options.size.height() / scene.scale : extra + grids.preferredHeight());
    if (hasHistogram)
        extra = std::clamp(scene.size.height() - grids.preferredHeight(), extra, em * kMaxTrafficHistogram);

    const qreal gridHeight = scene.size.height() - extra;
    grids.addTo(scene, 0, gridHeight);
    if (hasHistogram) {
        QList<AttemptTimes> times{attemptTimes(model, options.position)};
        if (runs.size() > 1)
            times.prepend(runs.constFirst().times);
        for (qsizetype run = 0; run < runs.size(); ++run)
            addAttemptHistogram(scene, grids.columnOf(run, gridHeight + gap, extra - gap), times[run], times, font);
    }
    return scene;
}

} // namespace retrylab
