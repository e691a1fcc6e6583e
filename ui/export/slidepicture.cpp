#include "export/slidepicture.h"

#include "export/blocks/durabilityblocks.h"
#include "export/blocks/runtableblock.h"
#include "model/history/masked.h"
#include "views/timeline/comparison.h"
#include "views/timeline/scenepainter.h"
#include "views/timeline/timelinescene.h"

#include <QPainter>

#include <algorithm>

namespace retrylab {

namespace {

// Multiples of the size of a figure's text, which is 12 pixels.
constexpr qreal kLargestSlideScale = 1.9, kSlideLabelScale = 1.6, kSmallestSlideScale = 1.17;
constexpr qreal kSlidePartGap = 10;
constexpr qreal kStepWidthInFigure = 68;

} // namespace

SlidePicture SlidePicture::ofQuestion(const SavedRun &run, Scheme scheme, QSizeF size, const QStringList &settings)
{
    SlidePicture picture(scheme, size);
    if (!settings.isEmpty())
        picture.addLabel(settings.join(u'\n'), Qt::BottomEdge, TextBlock::Rank::Plain, 0.4);
    Slide slide = slideOf(run);
    if (slide.askedAt <= 1) {
        picture.addSteps(run.recording);
        return picture;
    }
    SavedRun soFar{masked(run.recording)}; // The lanes of later events would hint at the answer.
    soFar.recording.events = soFar.recording.events.mid(0, slide.askedAt);
    slide.options.request = -1;
    picture.addEvidence(soFar, slide, endOf(soFar.recording), {});
    return picture;
}

SlidePicture SlidePicture::ofAnswer(const SavedRun &run, const SlideAnswer &answer, Scheme scheme, QSizeF size)
{
    SlidePicture picture(scheme, size);
    if (run.comparedRun)
        picture.addComparison(masked(*run.comparedRun), masked(run.recording));
    else
        picture.addEvidence(run, slideOf(run), answer.moment, answer.momentName);
    return picture;
}

void SlidePicture::addEvidence(const SavedRun &run, const Slide &slide, const Moment &moment, const QString &momentName)
{
    const SlideOptions &options = slide.options;
    const bool isTraffic = moment.experiment().isTraffic();
    const bool hasTables = showsTables(options, moment.experiment());
    if (options.showsStorage || !(options.showsTimeline || hasTables)) {
        const bool isAlone = isNarrow() || !(options.showsTimeline || hasTables);
        const QRectF whole = m_free;
        const std::shared_ptr layers = makeLayersBlock(m_look, run.recording, kNoPosition, false);
        m_free.setLeft(isAlone ? 0 : whole.width() - std::max(whole.width() * 0.44, layers->wantedWidth() * kSlideLabelScale));
        addBlock(layers, Qt::TopEdge, 1, kLargestSlideScale);
        if (isAlone)
            return;
        m_free = whole.adjusted(0, 0, -m_free.width() - 2 * kSlidePartGap, 0);
    }
    if (hasTables) {
        constexpr int maxRows = 4;
        const int request = isTraffic ? options.request : -1;
        std::vector<std::unique_ptr<FigureBlock>> tables;
        for (const ShownTable::Which which :
             ShownTable::askedAbout(slide.prediction ? slide.prediction->of : Counted::Jobs, moment))
            tables.push_back(makeRunTableBlock(m_look, which, moment, {maxRows, request, momentName, !isNarrow()}));
        const bool isLow = isNarrow() && tables.size() == 2 && (isTraffic || moment.counts().jobs <= 2); // They fit side by side.
        addBlock(std::make_shared<RowBlock>(m_look, std::move(tables)), options.showsTimeline ? Qt::BottomEdge : Qt::TopEdge,
                 !options.showsTimeline ? 1
                 : isLow                ? 0.25
                                        : 0.42,
                 kSlideLabelScale);
    }
    if (options.showsTimeline)
        addTimeline(run.recording, options.request);
}

void SlidePicture::addBlock(const std::shared_ptr<FigureBlock> &block, Qt::Edge edge, qreal share, qreal maxScale)
{
    qreal scale = std::min(maxScale, m_free.width() / std::max(1.0, block->wantedWidth()));
    while (block->heightFor(m_free.width() / scale) * scale > m_free.height() * share && scale > 0.2)
        scale *= 0.97;
    const QRectF area(0, 0, m_free.width() / scale, block->heightFor(m_free.width() / scale));
    const qreal height = area.height() * scale;
    m_parts.append({{m_free.left(), edge == Qt::TopEdge ? m_free.top() : m_free.bottom() - height},
                    scale,
                    [block, area](QPainter &painter) { block->paint(painter, area); }});
    if (edge == Qt::TopEdge)
        m_free.setTop(m_free.top() + height + kSlidePartGap);
    else
        m_free.setBottom(m_free.bottom() - height - kSlidePartGap);
}

void SlidePicture::addLabel(const QString &text, Qt::Edge edge, TextBlock::Rank rank, qreal share)
{
    addBlock(std::make_shared<TextBlock>(m_look, text, rank), edge, share,
             isNarrow() && rank == TextBlock::Rank::Heading ? 1 : kSlideLabelScale);
}

void SlidePicture::addSteps(const Recording &run)
{
    const qreal width = std::max(m_free.width() / kLargestSlideScale,
                                 kStepWidthInFigure * qreal(run.experiment.design.steps.size() + 1));
    FigureContent content;
    content.run = run;
    content.position = 1;
    FigureOptions options;
    options.parts = {FigurePart::Rail};
    options.widthMm = std::max(width * 25.4 / 96, figurePresetWidthMm(FigurePreset::Column) + 1);
    options.scheme = m_scheme;
    const auto figure = std::make_shared<Figure>(content, options);
    const QSizeF shown = figure->size().scaled(m_free.size(), Qt::KeepAspectRatio);
    m_parts.append({m_free.center() - QPointF(shown.width(), shown.height()) / 2, shown.width() / figure->size().width(),
                    [figure](QPainter &painter) { figure->paint(painter); }});
}

void SlidePicture::addTimeline(const Recording &run, int request)
{
    const Timeline timeline = maskedTimelineOf(run);
    TimelineModel model(&timeline);
    model.update();
    const SceneFont font(m_look.font);
    const qreal smallest = isNarrow() ? 1 : kSmallestSlideScale; // Folding more would hide the evidence.
    const Scene scene = layOutTimeline(model, font,
                                       {.size = m_free.size() / smallest,
                                        .position = SceneState::end,
                                        .maxScale = kLargestSlideScale / smallest,
                                        .minScale = 1,
                                        .traffic = {run.baseline},
                                        .keepsTransactionsWhole = true},
                                       request);
    const qreal scale = std::min(smallest, m_free.height() / std::max(1.0, scene.pixelSize().height()));
    m_parts.append({{m_free.left(), m_free.center().y() - scene.pixelSize().height() * scale / 2},
                    scale,
                    [scene, font, look = m_look](QPainter &painter) {
                        paintScene(painter, scene, font, look.colors(), {SceneState::end});
                    }});
}

void SlidePicture::addComparison(const Recording &first, const Recording &second)
{
    addLabel(TraceAlignment::nameOf(0) + QStringLiteral(": ") + labelOf(first), Qt::TopEdge, TextBlock::Rank::Heading, 0.08);
    addLabel(TraceAlignment::nameOf(1) + QStringLiteral(": ") + labelOf(second), Qt::BottomEdge, TextBlock::Rank::Heading, 0.09);
    const TraceAlignment alignment(first, second);
    const auto comparison = std::make_shared<Comparison>(alignment, alignment.columnCount());
    const SceneFont font(m_look.font);
    const qreal scale = std::min(isNarrow() ? kSmallestSlideScale : kSlideLabelScale,
                                 m_free.width() / (comparison->sentenceWidth(font) + 1));
    comparison->layOut(font, {.size = m_free.size() / scale, .maxScale = kSlideLabelScale / scale});
    m_parts.append({m_free.topLeft(), scale,
                    [comparison, font, look = m_look](QPainter &painter) { comparison->paint(painter, font, look.colors()); }});
}

void SlidePicture::paint(QPainter &painter, const QRectF &area)
{
    for (const Part &part : std::as_const(m_parts)) {
        painter.save();
        painter.setRenderHint(QPainter::Antialiasing);
        painter.translate(area.topLeft() + part.origin);
        painter.scale(part.scale, part.scale);
        part.draw(painter);
        painter.restore();
    }
}

} // namespace retrylab
