#include "export/partimage.h"

#include "export/figurefile.h"
#include "export/shownpart.h"
#include "pages/crash/presentation/sidebyside.h"
#include "views/explanation/headlinebar.h"
#include "views/tables/tablepanel.h"
#include "views/timeline/timelineview.h"
#include "widgets/theme.h"

#include <QAbstractItemView>
#include <QLabel>
#include <QPainter>
#include <QScopeGuard>

#include <cstring>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

constexpr qreal kCopyDpi = 300, kCopyDotsPerMm = kCopyDpi / 25.4, kCopyDotsPerPoint = kCopyDpi / 72;
constexpr qreal kCopyTextPoints = 9, kMinTableTextPoints = 6;
constexpr qreal kCopiedPairWidthMm = 220; ///< Before it is scaled to the page, so that two usual runs do not wrap.
// In dots.
constexpr int kCopyMargin = 12, kCopyGap = 40, kCopyWidth = int(160 * kCopyDotsPerMm) - 2 * kCopyMargin;
constexpr int kMaxPartHeight = 12'000;

QImage withoutBlankEdges(const QImage &image, QRgb paper)
{
    QRect used;
    for (int y = 0; y < image.height(); ++y) {
        const auto *line = reinterpret_cast<const QRgb *>(image.constScanLine(y));
        int left = 0, right = image.width();
        while (left < right && line[left] == paper)
            ++left;
        while (left < right && line[right - 1] == paper)
            --right;
        if (left < right)
            used |= QRect(left, y, right - left, 1);
    }
    return used.isEmpty() ? QImage() : image.copy(used);
}

/// Shortens each long run of identical lines.
QImage withShorterGaps(QImage image)
{
    const auto bytes = std::size_t(image.bytesPerLine());
    int kept = 1, repeats = 0;
    for (int y = 1; y < image.height(); ++y) {
        repeats = std::memcmp(image.constScanLine(y), image.constScanLine(kept - 1), bytes) == 0 ? repeats + 1 : 0;
        if (repeats < kCopyGap)
            std::memmove(image.scanLine(kept++), image.scanLine(y), bytes);
    }
    return image.copy(0, 0, image.width(), kept);
}

QColor paperOf(const QWidget &widget)
{
    return colorsOf(widget.palette()).base;
}

/// `scale` is reduced if the result would be too large.
QImage paintedAtScale(QSizeF size, qreal scale, const QColor &paper, const std::function<void(QPainter &)> &paint)
{
    if (size.isEmpty())
        return {};
    scale = std::min({scale, kCopyWidth / size.width(), kMaxPartHeight / size.height()});
    // With an alpha channel, text has no coloured fringes.
    QImage image((size * scale).toSize().expandedTo({1, 1}), QImage::Format_ARGB32_Premultiplied);
    image.fill(paper);
    QPainter painter(&image);
    painter.scale(scale, scale);
    paint(painter);
    painter.end();
    return withoutBlankEdges(image, paper.rgba());
}

QImage paintedWidget(QWidget &part, qreal scale)
{
    return paintedAtScale(part.size(), scale, paperOf(part),
                          [&part](QPainter &painter) { part.render(&painter, {}, {}, QWidget::DrawChildren); });
}

qreal scaleForText(const QWidget &widget, qreal points)
{
    return points * kCopyDotsPerPoint / widget.fontInfo().pixelSize();
}

QImage paintedFigure(const FigureContent &content, FigureOptions options, const QWidget &source)
{
    options.scheme = colorsOf(source.palette()).dark ? Scheme::Dark : Scheme::Light;
    const Figure figure(content, options);
    return paintedAtScale(figure.size(), kCopyDpi / 96, paperOf(source), [&figure](QPainter &painter) { figure.paint(painter); });
}

/// Without the empty space below the rows, and without the selection, which would cover the colour of a duplicate.
QImage paintedTable(QWidget &part, const QAbstractItemView &view, bool sharesLine)
{
    QItemSelectionModel &selection = *view.selectionModel();
    const QSignalBlocker blocker(selection);
    const auto restore = qScopeGuard([&selection, selected = selection.selection(), current = selection.currentIndex()] {
        selection.setCurrentIndex(current, QItemSelectionModel::NoUpdate);
        selection.select(selected, QItemSelectionModel::ClearAndSelect);
    });
    if (qobject_cast<TablePanel *>(&part)) // Elsewhere, the selection says what the other parts are about.
        selection.clear();

    qreal scale = scaleForText(part, kCopyTextPoints);
    const qreal half = (kCopyWidth - kCopyGap - 2) / 2.0 / part.width();
    if (sharesLine && half >= scaleForText(view, kMinTableTextPoints))
        scale = std::min(scale, half);
    return withShorterGaps(paintedWidget(part, scale));
}

QImage paintedPart(QWidget &part, bool isOnPage)
{
    if (const auto *pair = qobject_cast<const SideBySide *>(part.parentWidget())) { // The figure names both runs.
        FigureOptions options;
        options.parts = {FigurePart::Timeline};
        options.widthMm = kCopiedPairWidthMm;
        if (isOnPage && std::ranges::any_of(pair->findChildren<TablePanel *>(), &QWidget::isVisible))
            options.parts << FigurePart::Tables;
        return paintedFigure(pair->figureContent(), options, part);
    }
    if (const QAbstractItemView *view = itemViewOf(part))
        return paintedTable(part, *view, isOnPage);
    const qreal scale = scaleForText(part, kCopyTextPoints);
    if (const auto *diagram = qobject_cast<const TimelineView *>(&part)) {
        const Scene scene = diagram->printedScene();
        return paintedAtScale(scene.pixelSize() + QSizeF(4, 4), scale, paperOf(part), [&](QPainter &painter) {
            painter.translate(2, 2);
            diagram->paintPrinted(painter, scene);
        });
    }
    return paintedWidget(part, scale);
}

QImage paintedHeadline(const QWidget &window)
{
    for (const HeadlineBar *bar : window.findChildren<HeadlineBar *>()) {
        if (bar->isVisible()) {
            FigureOptions options;
            std::tie(options.title, options.caption) = bar->lines();
            if (bar->isAsking() || !bar->headline().verdict) // Then the second line is about the window.
                options.caption.clear();
            return paintedFigure({}, options, window);
        }
    }
    return {};
}

/// The heading has a line of its own. The other images fill lines from the left.
QImage arrangedOnPaper(const QImage &heading, QList<QImage> images, const QColor &paper)
{
    images.removeIf([](const QImage &image) { return image.isNull(); });
    if (images.isEmpty())
        return {};
    QRect used = heading.rect();
    QPoint next(0, heading.isNull() ? 0 : used.height() + kCopyGap);
    QList<QPoint> corners;
    for (const QImage &image : std::as_const(images)) {
        if (next.x() > 0 && next.x() + image.width() > kCopyWidth)
            next = {0, used.height() + kCopyGap};
        corners << next;
        used |= QRect(next, image.size());
        next.rx() += image.width() + kCopyGap;
    }
    QImage page(used.size() + QSize(2, 2) * kCopyMargin, QImage::Format_RGB32);
    page.fill(paper);
    QPainter painter(&page);
    painter.translate(kCopyMargin, kCopyMargin);
    painter.drawImage(0, 0, heading);
    for (qsizetype i = 0; i < images.size(); ++i)
        painter.drawImage(corners[i], images[i]);
    painter.end();
    page.setDotsPerMeterX(qRound(1000 * std::max(kCopyDotsPerMm, page.height() / FigureOptions::pageHeightMm)));
    page.setDotsPerMeterY(page.dotsPerMeterX());
    return page;
}

} // namespace

QImage imageOfPart(QWidget &part)
{
    return arrangedOnPaper({}, {paintedPart(part, false)}, paperOf(part));
}

QImage imageOfPage(const QWidget &window)
{
    QList<QImage> images;
    for (QWidget *part : shownPartsOf(window)) {
        images << paintedPart(*part, true);
        if (qobject_cast<const SideBySide *>(part->parentWidget())) // It has the headlines and tables of both runs.
            return arrangedOnPaper({}, images, paperOf(window));
    }
    return arrangedOnPaper(paintedHeadline(window), images, paperOf(window));
}

} // namespace retrylab
