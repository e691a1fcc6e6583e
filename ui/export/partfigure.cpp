#include "export/partfigure.h"

#include "export/blocks/diagramblock.h"
#include "export/blocks/runblock.h"
#include "export/lecture/settingstext.h"
#include "export/pairtext.h"
#include "export/shownblocks.h"
#include "export/shownpart.h"
#include "pages/lab/presentation/sidebyside.h"
#include "session/pageview.h"
#include "support/i18n/contexts.h"
#include "views/durability/cutoutcomelist.h"
#include "views/durability/layersview.h"
#include "views/durability/pagetilesview.h"
#include "views/durability/settingsgrid.h"
#include "views/explanation/headlinebar.h"
#include "views/tables/tablepanel.h"
#include "views/timeline/diagramview.h"
#include "views/timeline/overviewview.h"
#include "views/timeline/timelineview.h"
#include "views/trace/traceview.h"

#include <QPainter>

#include <algorithm>

namespace retrylab {

namespace {

constexpr qreal kCopyDotsPerMm = 300 / 25.4;
constexpr qreal kMaxCopyHeight = 12'000; ///< In dots.

FigureOptions copyOptionsFor(const QWidget &source)
{
    FigureOptions options;
    options.scheme = colorsOf(source.palette()).dark ? Scheme::Dark : Scheme::Light;
    return options;
}

/// It names both runs, and has their headlines. With one request, the tables are left out if they would take it beyond half a
/// page.
Figure figureOfPair(const SideBySide &pair, bool mayHaveTables)
{
    FigureOptions options = copyOptionsFor(pair);
    if (mayHaveTables && std::ranges::any_of(pair.findChildren<TablePanel *>(), &QWidget::isVisible)) {
        options.parts = {FigurePart::Timeline, FigurePart::Tables};
        if (Figure figure(pair.figureContent(), options); figure.fitsHalfPage())
            return figure;
    }
    options.parts = mayHaveTables ? QList<FigurePart>() : QList{FigurePart::Timeline};
    return {pair.figureContent(), options};
}

/// The headline and the settings on screen are only those of the second run. None unless `part` shows such a pair.
std::optional<Figure> figureOfTrafficPair(const QWidget &part)
{
    const QWidget *area = qobject_cast<const TimelineView *>(&part) ? &part : nullptr;
    while (area && !dynamic_cast<const PageView *>(area))
        area = area->parentWidget();
    const auto *page = dynamic_cast<const PageView *>(area);
    if (!page || static_cast<const TimelineView &>(part).overview().isHidden())
        return std::nullopt;
    if (std::ranges::any_of(area->findChildren<HeadlineBar *>(), &HeadlineBar::isAsking))
        return std::nullopt;
    const FigureContent content = page->figureContent();
    if (!showsTrafficPair(content))
        return std::nullopt;
    FigureOptions options = copyOptionsFor(part);
    options.parts = {FigurePart::Verdict, FigurePart::Timeline};
    return Figure(content, options);
}

bool isRewoundTrace(const QWidget *part)
{
    const auto *diagram = qobject_cast<const TimelineView *>(part);
    return diagram && diagram->position() < diagram->eventCount();
}

bool isPictureOfRun(const QWidget *part)
{
    return qobject_cast<const TimelineView *>(part) || qobject_cast<const LayersView *>(part);
}

/// The run that a trace or the storage layers show, up to their moment. The layers belong to the nearest trace, which may be on
/// another tab.
std::optional<Recording> runShownBy(const QWidget &part)
{
    for (const QWidget *area = &part; area; area = area->parentWidget()) {
        const auto *diagram = area == &part ? qobject_cast<const TimelineView *>(area) : area->findChild<TimelineView *>();
        if (const Timeline *run = diagram ? diagram->timeline() : nullptr; run && run->experiment().clients > 0)
            return Recording{run->experiment(), {}, run->events().mid(0, diagram->position())};
        if (diagram)
            break;
        if (const auto *page = dynamic_cast<const PageView *>(area))
            return page->runs().size() == 1 ? std::optional(page->runs().constFirst()) : std::nullopt;
    }
    return std::nullopt;
}

/// The settings of the run, and whether it is rewound.
QString noteAbout(const QWidget &picture)
{
    QStringList lines;
    if (const std::optional<Recording> run = runShownBy(picture))
        lines << settingsLine(runSettings(*run));
    if (const auto *diagram = qobject_cast<const TimelineView *>(&picture); isRewoundTrace(diagram))
        lines << FigureText::tr("The run is rewound to event %L1 of %L2.").arg(diagram->position()).arg(diagram->eventCount());
    return lines.join(u'\n');
}

std::optional<Figure> figureOfParts(const QList<QWidget *> &parts, const FigureOptions &options)
{
    using Blocks = std::vector<std::unique_ptr<FigureBlock>>;
    const FigureLook look(options.scheme);
    Blocks blocks, storage, tables, panels;
    const auto picture = std::ranges::find_if(parts, isPictureOfRun);
    if (const QString note = picture == parts.end() ? QString() : noteAbout(**picture); !note.isEmpty())
        blocks.push_back(std::make_unique<TextBlock>(look, note, TextBlock::Rank::Caption));
    for (QWidget *part : parts) {
        if (const auto *run = qobject_cast<const TimelineView *>(part)) {
            const DiagramView &diagram = run->diagramView();
            if (!diagram.isHidden() && !diagram.isFolded())
                blocks.push_back(std::make_unique<DiagramBlock>(look, diagram.diagram()));
            if (run->overview().isHidden() && run->traceView().isHidden())
                continue;
        }
        const bool isStorage = qobject_cast<LayersView *>(part) || qobject_cast<CutOutcomeList *>(part);
        if (auto block = makeShownBlock(look, *part))
            (qobject_cast<TablePanel *>(part) ? tables : isStorage ? storage : blocks).push_back(std::move(block));
    }
    for (Blocks *group : {&storage, &tables}) {
        if (!group->empty())
            panels.push_back(std::make_unique<RowBlock>(look, std::move(*group)));
    }
    if (!blocks.empty() && dynamic_cast<TimelineBlock *>(blocks.back().get())) {
        std::unique_ptr<TimelineBlock> trace(dynamic_cast<TimelineBlock *>(blocks.back().release()));
        blocks.back() = std::make_unique<RunBlock>(look, std::move(trace), std::move(panels));
    } else {
        std::ranges::move(panels, std::back_inserter(blocks));
    }
    const bool hasCommit = std::ranges::any_of(parts,
                                               [](const QWidget *part) { return qobject_cast<const PageTilesView *>(part); });
    return blocks.empty() ? std::nullopt : std::optional(Figure(std::move(blocks), options, picture != parts.end() || hasCommit));
}

} // namespace

std::optional<Figure> figureOfPart(QWidget &part)
{
    const auto *pair = qobject_cast<const SideBySide *>(part.parentWidget());
    if (pair && !qobject_cast<TablePanel *>(&part))
        return figureOfPair(*pair, false);
    if (auto figure = figureOfTrafficPair(part))
        return figure;
    return figureOfParts({&part}, copyOptionsFor(part));
}

std::optional<Figure> figureOfPage(const QWidget &window)
{
    QList<QWidget *> parts = shownPartsOf(window);
    // The headline is about only one of its cells.
    parts.removeIf([](const QWidget *part) { return qobject_cast<const SettingsGrid *>(part); });
    for (const QWidget *part : parts) {
        if (const auto *pair = qobject_cast<const SideBySide *>(part->parentWidget()))
            return figureOfPair(*pair, true);
        if (auto figure = figureOfTrafficPair(*part))
            return figure;
    }
    FigureOptions options = copyOptionsFor(window);
    const QList<HeadlineBar *> bars = window.findChildren<HeadlineBar *>();
    const auto bar = std::ranges::find_if(bars, &QWidget::isVisible);
    // Unless it is a question, the headline is about the run's latest state, which a rewound picture does not show.
    if (bar != bars.end() && ((*bar)->isAsking() || std::ranges::none_of(parts, isRewoundTrace))) {
        std::tie(options.title, options.caption) = (*bar)->lines();
        if ((*bar)->isAsking() || !(*bar)->headline().verdict) // Then the second line is about the window.
            options.caption.clear();
    }
    return figureOfParts(parts, options);
}

QImage clipboardImage(const std::optional<Figure> &figure)
{
    if (!figure)
        return {};
    const QSizeF size = figure->size();
    const qreal scale = std::min(FigureOptions().widthMm * kCopyDotsPerMm / size.width(), kMaxCopyHeight / size.height());
    // With an alpha channel, text has no coloured fringes.
    QImage image(std::max(1, int(size.width() * scale)), std::max(1, int(size.height() * scale)),
                 QImage::Format_ARGB32_Premultiplied);
    image.fill(Qt::white);
    QPainter painter(&image);
    painter.scale(scale, scale);
    figure->paint(painter);
    painter.end();
    image.convertTo(QImage::Format_RGB32);
    image.setDotsPerMeterX(qRound(1000 * std::max(kCopyDotsPerMm, image.height() / FigureOptions::pageHeightMm)));
    image.setDotsPerMeterY(image.dotsPerMeterX());
    return image;
}

} // namespace retrylab
