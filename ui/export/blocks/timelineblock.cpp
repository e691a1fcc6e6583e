#include "export/blocks/timelineblock.h"

#include "session/exportable.h"
#include "views/timeline/model/timelinemodel.h"
#include "views/timeline/runpicture.h"
#include "views/timeline/scenepainter.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace retrylab {

namespace {

constexpr qreal kMinOverviewWidth = 28;    ///< In lines of text.
constexpr qreal kPrintedCaptionRoom = 4.5; ///< In units of the font size. On paper, wrapped captions are better than thin lanes.
constexpr qreal kRaceWidth = 34;           ///< Of two columns, in the same units.
constexpr qreal kPrintedPitch = 1.55, kTightPitch = 1.35;
// A pair that is wider would be printed below 8 pt, and one that is higher would not fit on a page. In pixels.
constexpr qreal kMaxPairWidth = 660, kMaxPairHeight = 1'000;
constexpr qreal kMinSlidePairWidth = 756; ///< From here on, any two traces can stand side by side.
constexpr std::size_t kPicturePart = 2;   ///< Among the parts of a compared run, after its title and its detail.

/// The sentence about the first difference, after a sample of the line that marks it in the traces.
class DifferenceKeyBlock : public FigureBlock
{
public:
    DifferenceKeyBlock(const FigureLook &look, const QString &sentence)
        : m_text(look, sentence, TextBlock::Rank::Caption), m_ink(look.colors().warn), m_em(look.em())
    {
    }

    qreal heightFor(qreal width) override { return m_text.heightFor(width - 2 * m_em); }
    void paint(QPainter &painter, const QRectF &area) override
    {
        painter.fillRect(QRectF(area.left(), area.top() + m_em / 2, 1.5 * m_em, 2), m_ink);
        m_text.paint(painter, area.adjusted(2 * m_em, 0, 0, 0));
    }

private:
    TextBlock m_text;
    QColor m_ink;
    qreal m_em;
};

/// The model points to the timeline.
struct ModelledRun
{
    Timeline timeline{false};
    TimelineModel model{&timeline};
};

} // namespace

TimelineBlock::TimelineBlock(const FigureLook &look, Overview overview, std::optional<RunTrace> trace)
    : m_look(look), m_sceneFont(look.font), m_traceFont(look.font), m_overview(std::move(overview)), m_trace(std::move(trace))
{
}

std::unique_ptr<TimelineBlock> TimelineBlock::of(const FigureLook &look, const Recording &run, const FigureContent &content)
{
    const auto shown = std::make_shared<ModelledRun>();
    shown->timeline.start(run.experiment);
    for (const Event &event : run.events.mid(0, content.position == kNoPosition ? -1 : content.position))
        shown->timeline.append(event);
    shown->model.update();
    const RunPicture picture{.model = &shown->model,
                             .selectedRequest = content.request,
                             .traffic = {run.baseline, content.showsHistogram},
                             .traceOptions = {.fileName = content.fileName}};
    const auto overview = [shown, picture](const SceneFont &font, const SceneOptions &options) {
        return picture.overview(font, options);
    };
    return std::make_unique<TimelineBlock>(look, picture.hasOverview() ? Overview(overview) : nullptr,
                                           picture.hasTrace() ? std::optional(picture.trace()) : std::nullopt);
}

void TimelineBlock::setFirstDifference(int event)
{
    m_state.differingRow = m_trace ? m_trace->firstRowFrom(event) : -1;
}

qreal TimelineBlock::legibleWidth() const
{
    if (!m_trace)
        return wantedWidth();
    if (!m_trace->columns.isEmpty())
        return kRaceWidth * m_traceFont.size();
    return TraceLayout::wideWidth(m_trace->lanes, m_traceFont, kPrintedCaptionRoom);
}

qreal TimelineBlock::wantedWidth() const
{
    return m_trace ? 0 : m_sceneFont.em() * kMinOverviewWidth;
}

qreal TimelineBlock::overviewHeight() const
{
    return std::round(m_scene.pixelSize().height());
}

TraceLayout TimelineBlock::layOut(const RunTrace &trace, qreal width) const
{
    const qreal pitch = m_isTight ? kTightPitch : kPrintedPitch;
    if (m_wantedHeight <= 0)
        return {trace, m_traceFont, width, pitch, {}, kPrintedCaptionRoom};
    const TraceLayout layout(trace, m_traceFont, width, pitch);
    return {trace, m_traceFont, width, layout.pitchFor(m_wantedHeight - overviewHeight())};
}

qreal TimelineBlock::heightFor(qreal width)
{
    if (m_overview)
        m_scene = m_overview(
            m_sceneFont, {.size = {width, m_trace ? 0 : std::floor(m_wantedHeight)}, .minScale = m_wantedHeight > 0 ? 0.0 : 1.0});
    const qreal above = overviewHeight();
    if (!m_trace)
        return above;
    m_layout = layOut(*m_trace, width);
    if (m_wantedHeight > 0 && above + m_layout->height() > m_wantedHeight && m_layout->columnCount() > 2) {
        RunTrace inTwoColumns = *m_trace; // Fewer of its rows wrap.
        inTwoColumns.columns.resize(2);
        m_layout = layOut(inTwoColumns, width);
    }
    return above + m_layout->height();
}

QList<PageBreak> TimelineBlock::pageBreaks() const
{
    QList<PageBreak> breaks;
    const qreal rowsTop = m_layout ? overviewHeight() + m_layout->headerHeight() : 0;
    for (int row = 1; m_layout && row < m_layout->trace().rows.size(); ++row)
        breaks.append({rowsTop + m_layout->rowTop(row), m_layout->headerHeight()});
    return breaks;
}

void TimelineBlock::paint(QPainter &painter, const QRectF &area)
{
    paintPart(painter, area, 0, area.height());
}

void TimelineBlock::paintPart(QPainter &painter, const QRectF &area, qreal top, qreal bottom)
{
    constexpr qreal tolerance = 0.5;
    painter.save();
    painter.translate(area.topLeft());
    if (top < tolerance)
        paintScene(painter, m_scene, m_sceneFont, m_look.colors());
    if (m_layout) {
        const qreal above = overviewHeight(), rowsTop = above + m_layout->headerHeight();
        const int first = top < rowsTop ? 0 : m_layout->endOfRows(0, top - rowsTop + tolerance);
        painter.translate(0, above + m_layout->rowTop(first));
        paintTrace(painter, *m_layout, m_look.colors(), m_state, first, m_layout->endOfRows(0, bottom - rowsTop + tolerance));
    }
    painter.restore();
}

ComparisonBlock::ComparisonBlock(const FigureLook &look, const RunAlignment &alignment, int columns,
                                 const std::array<QString, 2> &titles, const std::array<QString, 2> &details,
                                 std::array<std::unique_ptr<FigureBlock>, 2> tables)
    : m_gap(look.em() * 0.8), m_partsOfRun(kPicturePart + (tables[0] ? 2 : 1))
{
    for (const int run : {0, 1}) {
        const auto side = std::size_t(run);
        FigureContent content;
        content.position = alignment.eventsIn(run, columns);
        auto picture = TimelineBlock::of(look, alignment.recordingOf(run), content);
        picture->setFirstDifference(alignment.firstDifferingEvent(run, columns));
        m_runs[side] = picture.get();
        const QString title = RunAlignment::nameOf(run) + QStringLiteral(": ") + titles[side];
        m_parts.push_back({std::make_unique<TextBlock>(look, title, TextBlock::Rank::Heading)});
        m_parts.push_back({std::make_unique<TextBlock>(look, details[side], TextBlock::Rank::Plain)});
        m_parts.push_back({std::move(picture)});
        if (tables[side])
            m_parts.push_back({std::move(tables[side])});
    }
    if (alignment.firstDifferingEvent(0, columns) >= 0)
        m_parts.push_back({std::make_unique<DifferenceKeyBlock>(look, alignment.sentenceIn(columns))});
    else
        m_parts.push_back({std::make_unique<TextBlock>(look, alignment.sentenceIn(columns), TextBlock::Rank::Caption)});
}

qreal ComparisonBlock::sideBySideWidth() const
{
    qreal widest = std::max(m_runs[0]->legibleWidth(), m_runs[1]->legibleWidth());
    for (const PlacedBlock &part : m_parts)
        widest = std::max(widest, part.block->preferredWidth());
    return 2 * widest + m_gap;
}

qreal ComparisonBlock::wantedWidth() const
{
    return sideBySideWidth() <= kMaxPairWidth && !m_isNarrow ? kMaxPairWidth
                                                             : std::max(m_runs[0]->wantedWidth(), m_runs[1]->wantedWidth());
}

void ComparisonBlock::setDensity(FigureDensity density)
{
    m_prefersColumns = density == FigureDensity::TwoColumns;
    for (const PlacedBlock &part : m_parts)
        part.block->setDensity(density);
}

qreal ComparisonBlock::heightFor(qreal width)
{
    // A slide is wide and low, so wrapped captions side by side serve it better than two slides.
    const bool hasRoom = width >= sideBySideWidth() || (m_prefersColumns && width >= kMinSlidePairWidth) ||
                         (m_wantedHeight > 0 && width > 2 * m_wantedHeight);
    if (const qreal height = hasRoom ? place(width, false) : 0;
        hasRoom && height <= (m_wantedHeight > 0 ? m_wantedHeight : kMaxPairHeight))
        return height;
    return place(width, true);
}

qreal ComparisonBlock::place(qreal width, bool isStacked)
{
    m_isStacked = isStacked;
    const qreal own = isStacked ? width : (width - m_gap) / 2;
    PlacedBlock &sentence = m_parts.back();
    const qreal sentenceHeight = sentence.block->heightFor(width);
    const auto gapAbove = [this](std::size_t part) { return part % m_partsOfRun >= kPicturePart ? m_gap / 3 : 0; };
    qreal y = 0;
    if (isStacked) {
        for (std::size_t i = 0; i < 2 * m_partsOfRun; ++i) {
            m_parts[i].block->setWantedHeight(0);
            m_parts[i].area = {0, y + (i == m_partsOfRun ? m_gap : gapAbove(i)), own, m_parts[i].block->heightFor(own)};
            m_parts[i].staysWithPrevious = i % m_partsOfRun > 0 && i % m_partsOfRun <= kPicturePart;
            y = m_parts[i].area.bottom();
        }
    }
    for (std::size_t i = 0; !isStacked && i < m_partsOfRun; ++i) {
        y += gapAbove(i);
        qreal bottom = y;
        for (const std::size_t side : {0U, 1U}) {
            PlacedBlock &part = m_parts[side * m_partsOfRun + i];
            part.block->setWantedHeight(m_wantedHeight > 0 ? 1 : 0); // The lowest rows, so that both have the same.
            if (m_wantedHeight > 0 && !m_runs[side]->hasTrace())
                part.block->setWantedHeight(m_wantedHeight - y - sentenceHeight - m_gap);
            part.area = {qreal(side) * (own + m_gap), y, own, part.block->heightFor(own)};
            bottom = std::max(bottom, part.area.bottom());
        }
        y = bottom;
    }
    sentence.area = {0, y + m_gap / 3, width, sentenceHeight};
    return sentence.area.bottom();
}

void ComparisonBlock::paintPart(QPainter &painter, const QRectF &area, qreal top, qreal bottom)
{
    painter.save();
    painter.translate(area.topLeft());
    paintBlocks(painter, m_parts, top, bottom);
    painter.restore();
}

} // namespace retrylab
