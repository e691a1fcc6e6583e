#include "export/slidepicture.h"

#include "export/blocks/diagramblock.h"
#include "export/blocks/durabilityblocks.h"
#include "export/blocks/runtableblock.h"
#include "export/blocks/timelineblock.h"
#include "export/lecture/settingstext.h"
#include "model/history/masked.h"
#include "views/steps/designsteps.h"
#include "views/steps/stepcolumns.h"

#include <QPainter>

#include <algorithm>

namespace retrylab {

namespace {

// Multiples of the size of a figure's text, which is 12 pixels.
constexpr qreal kLargestSlideScale = 1.9, kSlideLabelScale = 1.6, kLargestTraceScale = 21.0 / 12, kSmallestTraceScale = 14.0 / 12;
constexpr qreal kLargestStepsScale = 28.0 / 12;
constexpr qreal kSmallestTableScale = 15.0 / 12; ///< Below this, a table omits rows instead.
constexpr qreal kMinTraceWidth = 340;            ///< Before it is scaled.
constexpr qreal kMinSlideTablesShare = 0.33, kMaxSlideTablesShare = 0.42;
constexpr qreal kSlidePartGap = 10;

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
    if (slide.options.isCovered()) {
        FigureContent content;
        content.position = slide.askedAt;
        content.isCovered = true;
        picture.addBlock(DiagramBlock::of(picture.m_look, masked(run.recording), content), Qt::TopEdge, 1, kLargestSlideScale);
        return picture;
    }
    SavedRun soFar{masked(run.recording)}; // The lanes of later events would hint at the answer.
    soFar.recording.events = soFar.recording.events.mid(0, slide.askedAt);
    slide.options.request = -1;
    picture.addEvidence(soFar, slide, endOf(soFar.recording));
    return picture;
}

SlidePicture SlidePicture::ofAnswer(const SavedRun &run, const SlideAnswer &answer, Scheme scheme, QSizeF size)
{
    SlidePicture picture(scheme, size);
    if (!run.comparedRun) {
        picture.addEvidence(run, slideOf(run), answer.moment, answer.momentName, answer.position);
        return picture;
    }
    const RunAlignment alignment(masked(*run.comparedRun), masked(run.recording));
    const Moment &a = alignment.run(0).latest(), &b = alignment.run(1).latest();
    std::array<QString, 2> results; // Other headings end with them.
    if (settingDifference(a.experiment(), b.experiment()))
        results = {headlineOf(a).text, headlineOf(b).text};
    picture.addTraces(
        std::make_shared<ComparisonBlock>(picture.m_look, alignment, alignment.columnCount(), pairTitles(a, b), results));
    return picture;
}

void SlidePicture::addEvidence(const SavedRun &run, const Slide &slide, const Moment &moment, const QString &momentName,
                               qsizetype position)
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
    // Beside a trace, there is room for the layers or the tables. Half a slide has none for either.
    const bool isBesideTrace = options.showsTimeline && !isNarrow();
    if (hasTables && (!options.showsTimeline || (isBesideTrace && !options.showsStorage))) {
        const int request = isTraffic ? options.request : -1;
        const QRectF whole = m_free;
        std::shared_ptr<RowBlock> block;
        for (const int maxRows : {8, 6, 4}) { // As many as fit.
            std::vector<std::unique_ptr<FigureBlock>> tables;
            const RunTableOptions shown{maxRows, request, momentName, !isNarrow() && !isBesideTrace, true};
            for (const ShownTable::Which which :
                 ShownTable::askedAbout(slide.prediction ? slide.prediction->of : Counted::Jobs, moment))
                tables.push_back(makeRunTableBlock(m_look, which, moment, shown));
            block = std::make_shared<RowBlock>(m_look, std::move(tables));
            if (isBesideTrace)
                m_free.setLeft(whole.right() - std::clamp(block->preferredWidth() * kSlideLabelScale,
                                                          whole.width() * kMinSlideTablesShare,
                                                          whole.width() * kMaxSlideTablesShare));
            const qreal scale = std::min(kSmallestTableScale, m_free.width() / std::max(1.0, block->preferredWidth()));
            if (block->heightFor(m_free.width() / scale) * scale <= m_free.height())
                break;
        }
        addBlock(block, Qt::TopEdge, 1, kSlideLabelScale);
        m_free = whole.adjusted(0, 0, -m_free.width() - 2 * kSlidePartGap, 0);
    }
    if (options.showsTimeline) {
        FigureContent content;
        content.request = options.request;
        const std::shared_ptr trace = TimelineBlock::of(m_look, masked(run.recording), content);
        if (!momentName.isEmpty())
            trace->setCursor(position);
        addTraces(trace);
    }
}

void SlidePicture::addBlock(const std::shared_ptr<FigureBlock> &block, Qt::Edge edge, qreal share, qreal maxScale)
{
    qreal scale = std::min(maxScale, m_free.width() / std::max(1.0, block->preferredWidth()));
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
    const int pixels = m_look.font.pixelSize();
    const StepColumns steps = StepColumns::fitted(stepListWithFault(run.experiment), m_look.font, m_free.size(),
                                                  qRound(pixels * kSmallestTraceScale), qRound(pixels * kLargestStepsScale));
    // Only a design of dozens of steps does not fit in the smallest font.
    const qreal scale = std::min({1.0, m_free.width() / steps.size().width(), m_free.height() / steps.size().height()});
    const QSizeF shown = steps.size() * scale;
    m_parts.append({m_free.center() - QPointF(shown.width(), shown.height()) / 2, scale,
                    [steps, look = m_look](QPainter &painter) { steps.paint(painter, {}, look.colors()); }});
}

/// In the largest text at which it fits, or else in the smallest that an audience can read.
void SlidePicture::addTraces(const std::shared_ptr<FigureBlock> &block)
{
    constexpr qreal step = 1.0 / 12;
    const qreal smallest = isNarrow() ? 1 : kSmallestTraceScale;
    qreal scale = std::min(isNarrow() ? kSlideLabelScale : kLargestTraceScale, m_free.width() / kMinTraceWidth);
    const auto heightAt = [&](qreal tried) {
        block->setWantedHeight(m_free.height() / tried);
        return block->heightFor(m_free.width() / tried);
    };
    while (scale > smallest && heightAt(scale) * scale > m_free.height() + 0.01)
        scale = std::max(smallest, scale - step);
    const QRectF area(0, 0, m_free.width() / scale, heightAt(scale));
    for (const PagePart &page : splitIntoPages(block->pageBreaks(), area.height(), m_free.height() / scale)) {
        m_pages.append({m_free.topLeft(), scale, [block, area, page](QPainter &painter) {
                            painter.translate(0, page.repeated - page.top);
                            block->paintPart(painter, area, page.top, page.bottom);
                        }});
    }
}

void SlidePicture::paint(QPainter &painter, const QRectF &area)
{
    for (const Part &part : m_parts + m_pages.mid(m_page, 1)) {
        painter.save();
        painter.setRenderHint(QPainter::Antialiasing);
        painter.translate(area.topLeft() + part.origin);
        painter.scale(part.scale, part.scale);
        part.draw(painter);
        painter.restore();
    }
}

} // namespace retrylab
