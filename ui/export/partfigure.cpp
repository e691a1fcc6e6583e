#include "export/partfigure.h"

#include "export/shownblocks.h"
#include "export/shownpart.h"
#include "pages/crash/presentation/sidebyside.h"
#include "support/i18n/contexts.h"
#include "views/explanation/headlinebar.h"
#include "views/tables/tablepanel.h"
#include "views/timeline/timelineview.h"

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

/// It names both runs, and has their headlines.
Figure figureOfPair(const SideBySide &pair, bool mayHaveTables)
{
    FigureOptions options = copyOptionsFor(pair);
    options.parts = {FigurePart::Timeline};
    if (mayHaveTables && std::ranges::any_of(pair.findChildren<TablePanel *>(), &QWidget::isVisible))
        options.parts << FigurePart::Tables;
    return {pair.figureContent(), options};
}

bool isRewoundTrace(const QWidget *part)
{
    const auto *diagram = qobject_cast<const TimelineView *>(part);
    return diagram && diagram->position() < diagram->eventCount();
}

std::optional<Figure> figureOfParts(const QList<QWidget *> &parts, const FigureOptions &options)
{
    const FigureLook look(options.scheme);
    std::vector<std::unique_ptr<FigureBlock>> blocks, tables;
    const auto endLine = [&] {
        if (!tables.empty())
            blocks.push_back(std::make_unique<RowBlock>(look, std::exchange(tables, {})));
    };
    for (QWidget *part : parts) {
        if (auto block = makeShownBlock(look, *part))
            (qobject_cast<TablePanel *>(part) ? tables : blocks).push_back(std::move(block));
        if (const auto *diagram = qobject_cast<const TimelineView *>(part); isRewoundTrace(diagram)) {
            const QString note = FigureText::tr("The run is rewound to event %L1 of %L2.")
                                     .arg(diagram->position())
                                     .arg(diagram->eventCount());
            blocks.push_back(std::make_unique<TextBlock>(look, note, TextBlock::Rank::Caption));
        }
        if (tables.size() == 2)
            endLine();
    }
    endLine();
    return blocks.empty() ? std::nullopt : std::optional(Figure(std::move(blocks), options));
}

} // namespace

std::optional<Figure> figureOfPart(QWidget &part)
{
    const auto *pair = qobject_cast<const SideBySide *>(part.parentWidget());
    if (pair && !qobject_cast<TablePanel *>(&part))
        return figureOfPair(*pair, false);
    return figureOfParts({&part}, copyOptionsFor(part));
}

std::optional<Figure> figureOfPage(const QWidget &window)
{
    const QList<QWidget *> parts = shownPartsOf(window);
    for (const QWidget *part : parts) {
        if (const auto *pair = qobject_cast<const SideBySide *>(part->parentWidget()))
            return figureOfPair(*pair, true);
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
