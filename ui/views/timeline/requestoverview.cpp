#include "views/timeline/requestrows.h"

#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/requestcharts.h"
#include "views/timeline/requestlabels.h"

#include <algorithm>
#include <cmath>

namespace retrylab {

namespace {

constexpr qsizetype kMaxCells = 400; ///< With more requests, each cell shows the worst verdict of several.
// In lines of text.
constexpr qreal kMaxCellSize = 2;
constexpr qreal kOverviewWidth = 32, kOverviewHeight = 12; ///< Smaller scenes are scaled down.
constexpr qreal kOverviewFigureHeight = 18;
constexpr qreal kMinHistogramHeight = 4.6, kMaxHistogramHeight = 9;

/// Returns the height that the cells take.
qreal addOverviewCells(Scene &scene, const QRectF &area, const TimelineModel &model, const SceneFont &font, qsizetype position)
{
    const qsizetype rows = model.requests().rows().size();
    const qsizetype expected = std::max<qsizetype>(rows, model.experiment().plannedRequests());
    const qsizetype perCell = (expected + kMaxCells - 1) / kMaxCells, cells = (expected + perCell - 1) / perCell;
    qreal size = font.em() * kMaxCellSize;
    const auto columns = [&] { return std::max<qsizetype>(1, qsizetype(area.width() / size)); };
    const auto height = [&] { return std::ceil(qreal(cells) / qreal(columns())) * size; };
    while (size > 2 && height() > area.height())
        size *= 0.97;
    addRequestCells(scene, {area.topLeft(), {size, size}, columns(), perCell}, rows, model, font, position);
    return height();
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
    y += addOverviewCells(scene, cells, model, font, options.position) + em * 0.3;
    const qreal height = std::min(em * kMaxHistogramHeight, scene.size.height() - 1 - y);
    addAttemptHistogram(scene, QRectF(1, y, width, height), attemptTimes(model, options.position),
                        {attemptTimes(model, model.eventCount())}, font);
    scene.size.setHeight(y + height + 1);
    return scene;
}

} // namespace retrylab
