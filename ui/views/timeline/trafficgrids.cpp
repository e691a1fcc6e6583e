#include "views/timeline/trafficgrids.h"

#include "narration/requeststatetext.h"
#include "narration/scoretext.h"
#include "support/i18n/contexts.h"
#include "views/timeline/requestlabels.h"

#include <algorithm>
#include <array>
#include <cmath>

namespace retrylab {

namespace {

// In lines of text.
constexpr std::array kGridPitches{2.6, 2.0, 1.6, 1.3, 1.05, 0.85};
constexpr qreal kGridGap = 1, kResultScale = 1.35, kResultHeight = 1.6, kLegendPitch = 1.2, kStripPitch = 1.5;
constexpr qreal kMinCellsHeight = 2.7, kMaxCellsHeight = 11, kWidthForTotals = 24;
constexpr qreal kCellShare = 0.9; ///< Of the pitch.
constexpr qsizetype kMaxGridCells = 500, kMaxCaptionLines = 12;

} // namespace

TrafficGrids::TrafficGrids(QList<TrafficSummary> runs, const SceneFont &font, qreal width, qsizetype expectedRequests,
                           bool invitesClicks)
    : m_runs(std::move(runs)), m_expectedRequests(expectedRequests), m_captions(trafficCaptions(m_runs)), m_font(font),
      m_width(width), m_columnWidth(m_runs.size() > 1 ? (width - font.em() * kGridGap) / 2 : width),
      m_wrapsTotals(m_columnWidth < font.em() * kWidthForTotals || (expectedRequests > 0 && m_runs.size() > 1)),
      m_invitesClicks(invitesClicks)
{
    if (m_runs.size() > 1 && m_captions.constFirst().settings == m_captions.constLast().settings) {
        m_sharedLines = font.wrapped(m_captions.constFirst().settings, width);
        m_sharedLines.removeAll(QString());
        m_captions.first().settings = m_captions.last().settings = QString();
    }
    const auto linesOf = [this](const QString &text) {
        return text.isEmpty() ? 0 : std::min(m_font.wrapped(text, m_columnWidth).size(), kMaxCaptionLines);
    };
    for (const TrafficCaption &caption : std::as_const(m_captions)) {
        m_titleLines = std::max(m_titleLines, linesOf(caption.title));
        m_settingLines = std::max(m_settingLines, linesOf(caption.settings));
        m_totalLines = std::max(m_totalLines, linesOf(caption.totals));
        m_wrapsTotals = m_wrapsTotals || font.width(caption.result + caption.totals, Tone::Bad) > m_columnWidth;
    }
    Scene unused;
    m_legendHeight = addLegend(unused, 0, legend(), notes(expectedRequests > 0 ? 1 : 2));
}

void TrafficGrids::keepSignsLegible()
{
    for (const TrafficSummary &run : std::as_const(m_runs)) {
        for (const RequestCell &cell : run.cells)
            m_leastPitch = std::max(m_leastPitch, signWidth(cell) / kCellShare);
    }
}

/// With expected requests, the layout is that of a run under way, even at its end.
bool TrafficGrids::isFinal() const
{
    return m_runs.constLast().score.hasEnded && m_expectedRequests == 0;
}

QList<RequestCell> TrafficGrids::legend() const
{
    QList<TrafficSummary> runs = m_runs;
    runs.last().score.hasEnded = isFinal();
    return legendCells(runs);
}

qreal TrafficGrids::captionHeight() const
{
    return m_font.em() *
           (qreal(m_sharedLines.size() + m_titleLines + m_settingLines + (m_wrapsTotals ? m_totalLines : 0)) + kResultHeight);
}

qreal TrafficGrids::minHeight() const
{
    return captionHeight() + m_font.em() * kMinCellsHeight + m_legendHeight;
}

qreal TrafficGrids::preferredHeight() const
{
    const Geometry grid = geometryFor(m_font.em() * kMaxCellsHeight);
    return captionHeight() + grid.pitch * qreal(grid.lines) + 1 + m_legendHeight;
}

QRectF TrafficGrids::columnOf(qsizetype run, qreal top, qreal height) const
{
    return {1 + qreal(run) * (m_width - m_columnWidth), top, m_columnWidth, height};
}

/// The cells shrink in a few steps and then merge in pairs, so that they rarely move.
TrafficGrids::Geometry TrafficGrids::geometryFor(qreal height) const
{
    const qsizetype requests = std::max({m_runs.constFirst().cells.size(), m_runs.constLast().cells.size(), m_expectedRequests});
    for (std::size_t step = isFinal() || m_expectedRequests > 0 ? 0 : 2;; ++step) {
        const std::size_t size = std::min(step, kGridPitches.size() - 1);
        Geometry grid{.pitch = std::max(m_leastPitch, m_font.em() * kGridPitches[size]),
                      .requestsPerCell = qsizetype(1) << (step - size)};
        const qsizetype cells = (requests + grid.requestsPerCell - 1) / grid.requestsPerCell;
        grid.columns = std::max<qsizetype>(1, qsizetype(m_columnWidth / grid.pitch));
        grid.lines = (cells + grid.columns - 1) / grid.columns;
        if (cells <= 1 || (cells <= kMaxGridCells && qreal(grid.lines) * grid.pitch <= height))
            return grid;
    }
}

void TrafficGrids::addTo(Scene &scene, qreal top, qreal height) const
{
    const qreal cellsTop = top + captionHeight(), room = height - captionHeight() - m_legendHeight;
    const Geometry grid = geometryFor(room);
    for (qsizetype run = 0; run < m_runs.size(); ++run) {
        addCaption(scene, run, top);
        addCells(scene, run, cellsTop, grid);
    }
    if (m_runs.size() > 1) {
        scene.shapes << SceneShape{
            .kind = SceneShape::Kind::Area,
            .rect = columnOf(0, cellsTop, grid.pitch * qreal(grid.lines)),
            .toolTip = TimelineText::tr("The earlier run keeps only its results. To see its steps, run its settings again.")};
    }
    addLegend(scene, cellsTop + (isFinal() ? grid.pitch * qreal(grid.lines) : room), legend(), notes(grid.requestsPerCell));
}

qreal TrafficGrids::addStrip(Scene &scene, int outlined, const SceneOptions &options) const
{
    TrafficSummary run = m_runs.constLast();
    const qreal em = m_font.em();
    const int rejected = run.score.count(RequestState::Rejected), judged = int(run.cells.size()) - rejected;
    QString count = judged == 1 ? TimelineText::tr("1 request") : TimelineText::tr("%1 requests").arg(judged);
    if (rejected > 0)
        count = TimelineText::tr("%1 + %2 rejected").arg(count).arg(rejected);
    if (options.hidesOutcomes)
        run.cells.fill({});
    const qreal left = m_font.width(count) + em * 0.6;
    const qreal pitch = std::min(em * kStripPitch, (m_width - left) / qreal(std::max<qsizetype>(1, run.cells.size())));
    const qreal height = em * kStripPitch, top = (height - pitch * 0.9) / 2;
    scene.shapes << m_font.label(count, Tone::Plain, 1, height / 2);
    if (!options.hidesOutcomes)
        scene.shapes.last().toolTip = m_captions.constLast().title + u'\n' + describeScore(run.score);
    for (int request = 0; request < run.cells.size(); ++request) {
        SceneShape &cell = scene.shapes.emplaceBack(
            cellShape(run.cells[request], QRectF(left + request * pitch, top, pitch * 0.9, pitch * 0.9)));
        cell.source.row = request;
        if (options.hidesOutcomes)
            cell.text.clear();
        cell.isOutlined = request == outlined && run.cells.size() > 1;
    }
    run.score.hasEnded = true; // So that the legend has only the states that occur.
    QList<RequestCell> entries = options.hidesOutcomes ? QList<RequestCell>() : legendCells({run});
    Scene legend;
    qreal legendHeight = 0, spare = 0;
    bool isBeside = true;
    for (; !entries.isEmpty(); entries.removeFirst()) {
        legendHeight = addLegend(legend, 0, entries, {});
        spare = m_width - legend.shapes.constLast().rect.right();
        isBeside = legendHeight < height && spare > left + qreal(run.cells.size()) * pitch + em;
        if (isBeside || !options.isInteractive)
            break;
        legend = {};
    }
    for (SceneShape &shape : legend.shapes)
        shape.rect.translate(isBeside ? QPointF(spare, 0) : QPointF(0, height));
    scene.shapes += legend.shapes;
    return isBeside || options.isInteractive ? height : height + legendHeight;
}

void TrafficGrids::addCaption(Scene &scene, qsizetype run, qreal top) const
{
    const TrafficCaption &caption = m_captions[run];
    const QRectF area = columnOf(run, top, captionHeight());
    const qreal em = m_font.em();
    const auto addLines = [&](const QString &text, Tone tone, qsizetype count) {
        const QStringList lines = m_font.wrapped(text, area.width());
        for (qsizetype i = 0; i < count; ++i) {
            const QString line = i + 1 < count ? lines.value(i) : lines.mid(i).join(u' ');
            scene.shapes << m_font.label(m_font.fitted(line, tone, area.width()), tone, area.left(), top + em / 2);
            top += em;
        }
    };
    for (const QString &line : m_sharedLines) {
        if (run == 0)
            scene.shapes << m_font.label(m_font.fitted(line, Tone::Dim, m_width), Tone::Dim, 1, top + em / 2);
        top += em;
    }
    addLines(caption.title, Tone::Plain, m_titleLines);
    addLines(caption.settings, Tone::Dim, m_settingLines);
    addLines(caption.totals, Tone::Dim, m_wrapsTotals ? m_totalLines : 0);

    const qreal y = top + em * kResultHeight / 2, totalsWidth = m_wrapsTotals ? 0 : m_font.width(caption.totals);
    SceneShape result = m_font.label(caption.result, caption.tone == VerdictTone::Neutral ? Tone::Plain : sceneTone(caption.tone),
                                     area.left(), y);
    result.textScale = std::min(kResultScale, (area.width() - totalsWidth - em / 2) / result.rect.width());
    result.rect.setSize(result.rect.size() * result.textScale);
    result.rect.moveTop(y - result.rect.height() / 2);
    scene.shapes << result;
    if (!m_wrapsTotals)
        scene.shapes << m_font.label(caption.totals, Tone::Dim, area.right() - totalsWidth, y);
    scene.shapes << SceneShape{
        .kind = SceneShape::Kind::Area,
        .rect = area,
        .toolTip = QStringList{caption.title, caption.settings, describeScore(m_runs[run].score)}.join(u'\n')};
}

/// The side of the smallest cell whose sign has the usual size.
qreal TrafficGrids::signWidth(const RequestCell &cell) const
{
    return std::max(m_font.em() * 0.95, m_font.width(cellSign(cell), sceneTone(stateTone(cell.state))));
}

SceneShape TrafficGrids::cellShape(const RequestCell &cell, const QRectF &rect) const
{
    SceneShape shape{cell.state == RequestState::Duplicated ? SceneShape::Kind::Bar : SceneShape::Kind::Cell,
                     sceneTone(stateTone(cell.state)), rect, cellSign(cell)};
    shape.textScale = std::min(1.5, rect.width() / signWidth(cell));
    return shape;
}

void TrafficGrids::addCells(Scene &scene, qsizetype run, qreal top, const Geometry &grid) const
{
    const QList<RequestCell> &cells = m_runs[run].cells;
    const QPointF origin = columnOf(run, top, 0).topLeft();
    for (qsizetype place = 0; place * grid.requestsPerCell < cells.size(); ++place) {
        const auto first = cells.begin() + place * grid.requestsPerCell;
        const auto worst = std::ranges::max_element(first, first + std::min(grid.requestsPerCell, cells.end() - first), {},
                                                    &RequestCell::state);
        const qsizetype line = place / grid.columns, column = place % grid.columns;
        SceneShape shape = cellShape(*worst, QRectF(origin + QPointF(qreal(column), qreal(line)) * grid.pitch,
                                                    QSizeF(kCellShare, kCellShare) * grid.pitch));
        if (run + 1 == m_runs.size())
            shape.source.row = int(worst - cells.begin());
        scene.shapes << shape;
    }
}

QStringList TrafficGrids::notes(qsizetype requestsPerCell) const
{
    QStringList notes{requestsPerCell > 1 ? TimelineText::tr("Each cell shows the worst of %1 requests.").arg(requestsPerCell)
                                          : TimelineText::tr("One cell per request.")};
    if (m_invitesClicks && isFinal() && m_runs.size() == 1)
        notes << TimelineText::tr("Click a cell to see its trace.");
    return notes;
}

qreal TrafficGrids::addLegend(Scene &scene, qreal top, const QList<RequestCell> &cells, const QStringList &notes) const
{
    const qreal em = m_font.em(), pitch = em * kLegendPitch;
    qreal x = 1, y = top + pitch * 0.65;
    for (const RequestCell &cell : cells) {
        const QString name = legendName(cell.state);
        const qreal indent = signWidth(cell) + em / 4;
        if (x + indent + m_font.width(name) > m_width) {
            x = 1;
            y += pitch;
        }
        scene.shapes << cellShape(cell, QRectF(x, y - em * 0.475, signWidth(cell), em * 0.95))
                     << m_font.label(name, Tone::Dim, x + indent, y);
        x += indent + m_font.width(name) + em * 0.7;
    }
    for (const QString &note : notes) {
        if (x + m_font.width(note) + em > m_width) {
            x = 1;
            y += pitch;
        }
        scene.shapes << m_font.label(m_font.fitted(note, Tone::Dim, m_width), Tone::Dim, x, y);
        x += m_font.width(note) + em * 0.4;
    }
    return y + pitch / 2 - top;
}

QString describeScore(const TrafficScore &score)
{
    QStringList counts;
    for (const auto &[title, value] : namedCounts(score))
        counts << TimelineText::tr("%1: %2").arg(title).arg(value);
    return counts.join(u", ");
}

} // namespace retrylab
