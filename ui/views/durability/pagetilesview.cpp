#include "views/durability/pagetilesview.h"

#include "narration/commitframes.h"
#include "widgets/codefont.h"
#include "widgets/theme.h"

#include <QEvent>
#include <QPainter>
#include <QtMath>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace retrylab {

namespace {

// In line heights.
constexpr qreal kCacheBoxPadding = 0.6, kLayerGap = 0.5, kFileGap = 1, kTileGap = 0.25;
constexpr qreal kLayerTitleRow = 1.3, kFileTextRow = 1.45, kLeastTileHeight = 2.5, kLargestTileHeight = 4.5;

QFont inBold(QFont font)
{
    font.setBold(true);
    return font;
}

void paintOneLine(QPainter &painter, const QRectF &room, Qt::Alignment side, const QString &text)
{
    painter.drawText(room, int(side | Qt::AlignVCenter),
                     painter.fontMetrics().elidedText(text, Qt::ElideRight, qCeil(room.width())));
}

} // namespace

PageTilesView::PageTilesView()
{
    setObjectName(u"pageTiles"_s);
    QSizePolicy policy(QSizePolicy::Expanding, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    showScene();
}

void PageTilesView::setCommit(const ShownCommit &shown)
{
    if (std::exchange(m_shown, shown) != shown)
        showScene();
}

void PageTilesView::showScene()
{
    if (!m_shown.analysis)
        m_scene = {};
    else if (m_shown.moment)
        m_scene = healthyFrame(*m_shown.analysis, *m_shown.moment).scene;
    else
        m_scene = commitScene(*m_shown.analysis, m_shown.cut, m_shown.outcome);
    setAccessibleName(tr("Pages in the OS cache and on the disk"));
    setAccessibleDescription(m_shown.analysis ? m_scene.description() + u' ' + m_scene.legend : QString());
    setToolTip(
        tr("Each tile is a page, a block of the file. “Maybe” means that the OS may have written all, part or none of it."));
    updateGeometry();
    update();
}

qreal PageTilesView::leastTileWidth() const
{
    return fontMetrics().horizontalAdvance(u"requests"_s) * m_leastLabelScale + fontMetrics().height() * (0.3 + kTileGap);
}

int PageTilesView::wideWidth() const
{
    constexpr qreal mostTiles = 9; // So that the picture keeps its shape for every setting.
    return qCeil(mostTiles * leastTileWidth() + fontMetrics().height() * (2 * kCacheBoxPadding + kFileGap));
}

QSize PageTilesView::minimumSizeHint() const
{
    constexpr qreal mostTilesOfFile = 5;
    return {qCeil(mostTilesOfFile * leastTileWidth() + fontMetrics().height() * 2 * kCacheBoxPadding), 0};
}

qreal PageTilesView::leastLayerHeight(int width) const
{
    const qreal files = width >= wideWidth() ? 2 * kFileTextRow + kLeastTileHeight : 2 * (kFileTextRow + kLeastTileHeight) + 0.5;
    return fontMetrics().height() * (kCacheBoxPadding + kLayerTitleRow + files);
}

qreal PageTilesView::legendHeight(int width) const
{
    return m_showsLegend ? fontMetrics().boundingRect(0, 0, width, 0, Qt::TextWordWrap, m_scene.legend).height() : 0;
}

int PageTilesView::heightForWidth(int width) const
{
    return qCeil(2 * (leastLayerHeight(width) + fontMetrics().height() * kLayerGap) + legendHeight(width));
}

int PageTilesView::largestHeight(int width) const
{
    return heightForWidth(width) + qCeil(2 * fontMetrics().height() * (kLargestTileHeight - kLeastTileHeight));
}

void PageTilesView::paintEvent(QPaintEvent *)
{
    if (!m_shown.analysis)
        return;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const qreal em = fontMetrics().height(), gap = em * kLayerGap;
    const qreal spare = std::max(0, std::min(height(), largestHeight(width())) - heightForWidth(width())) / 2.0;
    const QRectF cache(0.5, 0.5, width() - 1, leastLayerHeight(width()) + spare);
    const QRectF disk = cache.translated(0, cache.height() + gap);
    paintLayer(painter, m_scene.cache, cache, !m_shown.moment);
    paintLayer(painter, m_scene.disk, disk, false);
    if (!m_showsLegend)
        return;
    painter.setFont(font());
    painter.setPen(colorsOf(palette()).dim);
    painter.drawText(QRectF(0, disk.bottom() + gap - 1, width(), height()), Qt::TextWordWrap, m_scene.legend);
}

void PageTilesView::paintLayer(QPainter &painter, const CommitScene::Layer &layer, const QRectF &box, bool isWiped) const
{
    const Colors &colors = colorsOf(palette());
    const qreal em = fontMetrics().height();
    painter.setPen(isWiped ? QPen(colors.bad, 1, Qt::DashLine) : QPen(colors.dim));
    painter.setBrush(Qt::NoBrush);
    painter.drawRoundedRect(box, 6, 6);
    QRectF inside = box.adjusted(em * kCacheBoxPadding, em * kCacheBoxPadding / 2, -em * kCacheBoxPadding,
                                 -em * kCacheBoxPadding / 2);
    const QRectF title(inside.topLeft(), QSizeF(inside.width(), em * kLayerTitleRow));
    painter.setFont(inBold(font()));
    painter.setPen(colors.text);
    paintOneLine(painter, title, Qt::AlignLeft, layer.title);
    painter.setFont(font());
    painter.setPen(isWiped ? colors.bad : colors.dim);
    paintOneLine(painter, title, Qt::AlignRight, layer.note);
    inside.setTop(title.bottom());

    const auto &[database, log] = layer.files;
    const bool isWide = width() >= wideWidth();
    QRectF first = inside, second = inside;
    qreal pitch = inside.width() / qreal(std::max(database.tiles.size(), log.tiles.size()));
    if (isWide) {
        pitch = (inside.width() - em * kFileGap) / qreal(database.tiles.size() + log.tiles.size());
        first.setWidth(pitch * qreal(database.tiles.size()));
        second.setLeft(first.right() + em * kFileGap);
    } else {
        first.setHeight(inside.height() / 2 - em / 4);
        second = first.translated(0, first.height() + em / 4);
    }
    paintFile(painter, database, first, pitch, isWide);
    paintFile(painter, log, second, pitch, isWide);
}

/// The note is below the tiles, or in a narrow picture beside the name.
void PageTilesView::paintFile(QPainter &painter, const CommitScene::File &file, const QRectF &area, qreal pitch,
                              bool isWide) const
{
    const Colors &colors = colorsOf(palette());
    const qreal em = fontMetrics().height(), row = em * kFileTextRow;
    const QRectF name(area.topLeft(), QSizeF(area.width(), row - em / 5));
    const QRectF tiles = area.adjusted(0, row, 0, isWide ? -row : 0);
    painter.setFont(codeFont().resolve(font()));
    painter.setPen(colors.text);
    paintOneLine(painter, name, Qt::AlignLeft, file.name);
    const qreal nameWidth = painter.fontMetrics().horizontalAdvance(file.name) + em / 2;

    const bool isEmpty = std::ranges::all_of(file.tiles, [](const auto &tile) { return tile.look == CommitScene::Look::Blank; });
    painter.setFont(font());
    painter.setPen(file.noteTone == VerdictTone::Neutral ? colors.dim : colors.warn);
    if (isEmpty)
        painter.drawText(tiles, Qt::AlignVCenter | Qt::TextWordWrap, file.note);
    else if (isWide)
        paintOneLine(painter, name.translated(0, area.height() - name.height()), Qt::AlignLeft, file.note);
    else
        paintOneLine(painter, name.adjusted(nameWidth, 0, 0, 0), Qt::AlignRight, file.note);

    const QSizeF size(pitch - em * kTileGap, tiles.height());
    for (qsizetype index = 0; index < file.tiles.size(); ++index)
        paintTile(painter, file.tiles[index], {tiles.topLeft() + QPointF(pitch * qreal(index) + em * kTileGap / 2, 0), size});
    if (file.mayNotExist && !isEmpty) {
        painter.setPen(QPen(colors.warn, 1.5, Qt::DashLine));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(
            QRectF(tiles.topLeft(), QSizeF(pitch * qreal(file.tiles.size()), tiles.height())).adjusted(-1, -3, 1, 3), 6, 6);
    }
}

void PageTilesView::paintTile(QPainter &painter, const CommitScene::Tile &tile, const QRectF &box) const
{
    const Colors &colors = colorsOf(palette());
    struct Inks
    {
        QPen border;
        QColor fill, text;
    } inks;
    switch (tile.look) {
    case CommitScene::Look::Blank: return;
    case CommitScene::Look::Old: inks = {QPen(colors.ghost), palette().color(QPalette::Midlight), colors.text}; break;
    case CommitScene::Look::New: inks = {QPen(colors.transaction), colors.transaction, colors.base}; break;
    case CommitScene::Look::Maybe: inks = {QPen(colors.warn, 1, Qt::DashLine), colors.warnFill, colors.warn}; break;
    case CommitScene::Look::Damaged: inks = {QPen(colors.bad, 2, Qt::DashLine), colors.base, colors.bad}; break;
    }
    painter.setPen(inks.border);
    painter.setBrush(inks.fill);
    painter.drawRoundedRect(box, 4, 4);
    const qreal em = fontMetrics().height();
    const QRectF name(box.left(), box.center().y() - em, box.width(), em);
    painter.setPen(inks.text);
    const auto paintLabel = [&](QFont own, const QRectF &line, const QString &text) {
        const qreal scale = std::max(m_leastLabelScale,
                                     (box.width() - em / 4) / (QFontMetricsF(own).horizontalAdvance(text) + 1));
        if (scale < 1)
            own.setStretch(int(scale * int(QFont::Unstretched)));
        painter.setFont(own);
        painter.drawText(line, Qt::AlignCenter | Qt::TextDontClip, text);
    };
    paintLabel(font(), name, tile.name);
    paintLabel(inBold(font()), name.translated(0, em), tile.word);
}

void PageTilesView::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::LanguageChange)
        showScene();
    QWidget::changeEvent(event);
}

} // namespace retrylab
