#include "views/timeline/trafficscene.h"

#include "narration/scoretext.h"
#include "support/i18n/contexts.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/requestcharts.h"
#include "views/timeline/scoreboard.h"
#include "views/timeline/trafficdiagram.h"

#include <algorithm>

namespace retrylab {

namespace {

// In lines of text.
constexpr qreal kTrafficWidth = 33; ///< Narrower scenes are scaled down.
constexpr qreal kCellWidth = 0.75, kCellHeight = 1.1, kNoteHeight = 1.15, kPartGap = 0.3, kMinTrafficHistogram = 4;
constexpr int kMaxCellLines = 4;

/// The heights of the parts, in lines of text. Each gets its minimum first.
struct TrafficParts
{
    qreal diagram = 0;
    int cellLines = 1;
    qsizetype scoreRows = 1;
    bool hasCaveat = false;

    qreal cells() const { return cellLines * kCellHeight + kNoteHeight; }
    qreal scoreboard() const { return qreal(scoreRows + 1) * scoreboardPitch; }
    qreal total() const { return diagram + cells() + scoreboard() + (hasCaveat ? kNoteHeight : 0) + 2 * kPartGap; }

    void grow(qreal height, qsizetype allRows)
    {
        while (scoreRows < allRows && total() + scoreboardPitch <= height)
            ++scoreRows;
        while (cellLines < kMaxCellLines && total() + kCellHeight * cellLines <= height) // The diagram keeps a share.
            ++cellLines;
    }
};

void addTrafficCells(Scene &scene, const QRectF &area, int lines, const TimelineModel &model, const Moment &now,
                     const SceneFont &font, const SceneOptions &options)
{
    const qreal em = font.em();
    CellGrid grid{area.topLeft() + QPointF(0, em * kNoteHeight), QSizeF(kCellWidth, kCellHeight) * em,
                  std::max<qsizetype>(1, qsizetype(area.width() / (em * kCellWidth)))};
    const qsizetype requests = std::min<qsizetype>(now.assessment().requestCount(), model.requests().rows().size());
    while (requests > grid.columns * lines * grid.requestsPerCell) // Doubling keeps the cells in place most of the time.
        grid.requestsPerCell *= 2;
    addRequestCells(scene, grid, requests, model, font, options.position, pendingRequests(now));
    QString note = grid.requestsPerCell == 1
                       ? TimelineText::tr("One cell per request.")
                       : TimelineText::tr("Each cell shows the worst of %1 requests.").arg(grid.requestsPerCell);
    if (options.isInteractive)
        note += u' ' + TimelineText::tr("Select one to see its steps.");
    scene.shapes << font.label(font.elided(note, area.width()), Tone::Dim, area.left(), area.top() + em * kNoteHeight / 2);
    const Experiment &run = model.experiment();
    const QString end = run.cutAfterRequests > 0 ? TimelineText::tr("Power cut after %L1 replies").arg(run.cutAfterRequests)
                                                 : TimelineText::tr("Stops at %L1 requests").arg(run.trafficRequests);
    const qreal left = area.right() - font.width(end);
    if (!now.hasEnded() && !now.hasLostPower() && left > scene.shapes.constLast().rect.right() + em)
        scene.shapes << font.label(end, Tone::Dim, left, area.top() + em * kNoteHeight / 2);
}

} // namespace

Scene layOutTraffic(const TimelineModel &model, const SceneFont &font, const SceneOptions &options)
{
    const qreal em = font.em();
    const Moment now = model.momentAt(options.position);
    const Experiment &run = model.experiment();
    QList<ScoreRow> rows = options.earlierRuns;
    rows.append({run, scoreOf(now)});

    TrafficParts parts;
    parts.diagram = now.hasEnded() && options.hasHeight() ? kMinTrafficHistogram : trafficDiagramHeight(run);
    parts.scoreRows = std::min<qsizetype>(rows.size(), 2);
    parts.hasCaveat = bool(run.fault.place);
    Scene scene;
    scene.followsPosition = true;
    scene.scale = std::min(options.maxScale, std::max(options.minScale, options.size.width() / (em * kTrafficWidth)));
    qreal height = parts.total() + qreal(rows.size()) * scoreboardPitch + kCellHeight * 2;
    if (options.hasHeight()) {
        scene.minHeight = parts.total() * em * std::min(1.0, options.minScale);
        scene.scale = std::min(scene.scale, options.size.height() / (em * parts.total()));
        height = options.size.height() / scene.scale / em;
    }
    parts.grow(height, rows.size());
    parts.diagram += options.hasHeight() ? height - parts.total() : 0;
    scene.size = QSizeF(options.size.width() / scene.scale, parts.total() * em);

    qreal y = 0;
    const auto nextArea = [&](qreal lines) {
        const QRectF area(1, y, scene.size.width() - 2, lines * em);
        y += lines * em;
        return area;
    };
    if (const QRectF top = nextArea(parts.diagram); now.hasEnded())
        addAttemptHistogram(scene, top, model, font, options.position);
    else
        addTrafficDiagram(scene, top, model, now, font, options);
    nextArea(kPartGap);
    addTrafficCells(scene, nextArea(parts.cells()), parts.cellLines, model, now, font, options);
    nextArea(kPartGap / 2);
    addScoreboard(scene, nextArea(parts.scoreboard()), rows.last(parts.scoreRows), font);
    nextArea(kPartGap / 4);
    if (const QRectF note = nextArea(kNoteHeight); parts.hasCaveat)
        scene.shapes << font.label(font.elided(killRateCaveat(), note.width()), Tone::Dim, note.left(), note.center().y());
    return scene;
}

} // namespace retrylab
