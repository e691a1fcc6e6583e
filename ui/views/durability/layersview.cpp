#include "views/durability/layersview.h"

#include "widgets/theme.h"

#include <QPaintEvent>
#include <QPainter>

#include <algorithm>
#include <limits>
#include <utility>

namespace retrylab {

namespace {

using LayerLevel = StorageLayers::Level;
using ChipState = StorageLayers::Item::State;

// In line heights.
constexpr qreal kLayerPadding = 0.45, kLayerHeader = 1.35, kChipHeight = 1.3, kChipPitch = 1.55, kLayerArrow = 1.4;
constexpr qreal kSteadyNote = 3.3;
constexpr int kBoxBorder = 4; ///< In pixels; it includes the rounded corners.

QFont boldLayerFont(QFont font)
{
    font.setBold(true);
    return font;
}

/// The foreground and background colours.
std::pair<QColor, QColor> layerColors(LayerLevel level, const Colors &colors)
{
    return level == StorageLayers::Memory      ? std::pair(colors.dim, colors.window)
           : level == StorageLayers::PageCache ? std::pair(colors.warn, colors.warnFill)
                                               : std::pair(colors.good, colors.goodFill);
}

/// Keeps only whether each layer is empty.
StorageLayers withoutItems(StorageLayers picture)
{
    for (StorageLayers::Layer &layer : picture.layers) {
        layer.omittedRows = layer.items.isEmpty() && layer.omittedRows == 0 ? 0 : 1;
        layer.items.clear();
    }
    return picture;
}

} // namespace

LayersView::LayersView(QWidget *parent) : QWidget(parent)
{
    setObjectName(QStringLiteral("layers"));
    setFocusPolicy(Qt::TabFocus);
    m_motion.setDuration(220);
    m_motion.setStartValue(0.0);
    m_motion.setEndValue(1.0);
    m_motion.setEasingCurve(QEasingCurve::InOutQuad);
    connect(&m_motion, &QVariantAnimation::valueChanged, this, qOverload<>(&QWidget::update));
}

void LayersView::setLayers(const StorageLayers &layers)
{
    if (layers == m_layers)
        return;
    const bool wasMoving = isMoving(), hasSameLabels = withoutItems(layers) == withoutItems(m_layers);
    const Geometry before = isVisible() ? currentGeometry() : Geometry();
    m_motion.stop();
    m_layers = layers;
    m_geometry.reset();
    setAccessibleName(layers.description());
    setWhatsThis(tr("Where each row is, according to the write and fsync calls of this run. Data in the page cache has been "
                    "written but not synced; the OS may have written it to disk already."));
    if (!isVisible())
        return;
    const Geometry &after = currentGeometry();
    if (m_isAnimated)
        startMotion(before, after);
    if (wasMoving || isMoving() || !hasSameLabels || before.boxes != after.boxes) {
        update();
        return;
    }
    // While another program writes, only the chips change, and painting the rest would take longer than the tables do.
    std::array<QRect, 3> changed; // One rectangle for each layer, because outlines are slow to draw in a complex region.
    for (const Chip &chip : before.chips + after.chips)
        changed[chip.level] |= chip.rect.toAlignedRect().adjusted(-1, -1, 1, 1);
    for (const QRect &rect : changed)
        update(rect);
}

void LayersView::setSteady(bool steady)
{
    if (std::exchange(m_isSteady, steady) == steady)
        return;
    m_geometry.reset();
    update();
}

/// Only if some row has changed its layer.
void LayersView::startMotion(const Geometry &before, const Geometry &after)
{
    m_startOfMotion.clear();
    bool changesLayer = false;
    for (const Chip &old : before.chips) {
        m_startOfMotion.insert(old.item.text, old.rect.topLeft());
        const auto isSame = [&old](const Chip &chip) { return chip.item.text == old.item.text; };
        const auto stays = [&](const Chip &chip) { return isSame(chip) && chip.level == old.level; };
        changesLayer = changesLayer || (std::ranges::any_of(after.chips, isSame) && std::ranges::none_of(after.chips, stays));
    }
    if (changesLayer)
        m_motion.start();
}

const LayersView::Geometry &LayersView::currentGeometry()
{
    if (!m_geometry || m_geometry->size != size() || m_geometry->font != font())
        m_geometry = layOut(width(), height());
    return *m_geometry;
}

qreal LayersView::wrappedHeight(const QFont &font, const QString &text, qreal width) const
{
    return text.isEmpty() ? 0 : QFontMetricsF(font, this).boundingRect(QRectF(0, 0, width, 1e4), Qt::TextWordWrap, text).height();
}

/// Lays the items out from the origin. If they need more lines, the oldest rows become a count.
QList<LayersView::Chip> LayersView::flowChips(LayerLevel level, qreal width, int maxLines, TextWidths &widths) const
{
    const QFontMetricsF metrics(font(), this);
    const qreal em = metrics.height();
    QList<StorageLayers::Item> items = m_layers.layers[level].items;
    for (qint64 omitted = m_layers.layers[level].omittedRows;; ++omitted) {
        QList<StorageLayers::Item> shown = items;
        if (omitted > 0)
            shown.prepend({tr("+%L1 more").arg(omitted)});
        QList<Chip> chips;
        QPointF at;
        int lines = 1;
        for (const StorageLayers::Item &item : std::as_const(shown)) {
            if (!widths.contains(item.text))
                widths.insert(item.text, metrics.horizontalAdvance(item.text));
            const qreal wide = std::min(widths[item.text] + em * 0.8, width);
            if (at.x() + wide > width)
                at = {0, em * kChipPitch * lines++};
            chips.append({item, level, QRectF(at, QSizeF(wide, em * kChipHeight)), widths[item.text]});
            at.rx() += wide + em * 0.3;
        }
        if (lines <= maxLines || items.isEmpty())
            return chips;
        items.removeFirst();
    }
}

LayersView::Geometry LayersView::layOut(qreal width, qreal height) const
{
    const qreal em = QFontMetricsF(font(), this).height(), padding = em * kLayerPadding, inner = width - 2 * padding;
    Geometry geometry;
    geometry.size = QSizeF(width, height).toSize();
    geometry.font = font();
    geometry.title = {0, 0, width, wrappedHeight(boldLayerFont(font()), m_layers.title, width) + em * 0.3};
    qreal noteHeight = m_layers.note.isEmpty() ? 0 : wrappedHeight(font(), m_layers.note, width) + em * 0.3;
    if (m_isSteady)
        noteHeight = std::max(noteHeight, em * kSteadyNote);
    std::array<int, 3> lines{1, 1, 1};
    TextWidths widths;
    for (int level = 0; level < 3 && !m_isSteady; ++level) {
        const QList<Chip> all = flowChips(LayerLevel(level), inner, std::numeric_limits<int>::max(), widths);
        lines[level] = all.isEmpty() ? 1 : qRound(all.constLast().rect.top() / (em * kChipPitch)) + 1;
    }
    const auto arrowHeight = [&](const QString &text, bool isBold) {
        return std::max(em * kLayerArrow, wrappedHeight(isBold ? boldLayerFont(font()) : font(), text, width - em * 1.5));
    };
    const std::array arrows{arrowHeight(m_layers.writeText, false), arrowHeight(m_layers.syncText, m_layers.isSyncMissing)};
    const auto boxHeight = [em](int count) { return em * (kLayerHeader + count * kChipPitch + 0.15); };
    const auto total = [&] {
        return geometry.title.height() + noteHeight + arrows[0] + arrows[1] + boxHeight(lines[0]) + boxHeight(lines[1]) +
               boxHeight(lines[2]);
    };
    geometry.height = total();
    while (total() > height && std::ranges::max(lines) > 1)
        --*std::ranges::max_element(lines);
    if (total() > height) // The headline and the explanation say the same.
        noteHeight = 0;
    while (m_isSteady && total() + 3 * em * kChipPitch <= height)
        lines.fill(lines[0] + 1);
    const qreal spare = std::clamp((height - total()) / 3, 0.0, em * 4);
    qreal y = geometry.title.bottom();
    for (int level = 0; level < 3; ++level) {
        geometry.boxes[level] = {0, y, width, boxHeight(lines[level]) + spare};
        for (Chip chip : flowChips(LayerLevel(level), inner, lines[level], widths)) {
            chip.rect.translate(padding, y + em * kLayerHeader + spare / 3);
            geometry.chips.append(chip);
        }
        y = geometry.boxes[level].bottom();
        if (level < 2) {
            geometry.arrows[level] = {0, y, width, arrows[level]};
            y += arrows[level];
        }
    }
    geometry.note = {0, y, width, noteHeight};
    return geometry;
}

int LayersView::fullHeight(int width) const
{
    return qCeil(layOut(width, 1e4).height);
}

qreal LayersView::fullWidth(const QFont &font) const
{
    const QFontMetricsF plain(font, this), bold(boldLayerFont(font), this);
    const qreal em = plain.height();
    qreal width = em * 1.6 + (m_layers.isSyncMissing ? bold : plain).horizontalAdvance(m_layers.syncText);
    for (const StorageLayers::Layer &layer : m_layers.layers)
        width = std::max(width, bold.horizontalAdvance(layer.name) + plain.horizontalAdvance(layer.subtitle) + em * 2.5);
    return width;
}

QSize LayersView::sizeHint() const
{
    return {fontMetrics().height() * 20, fontMetrics().height() * 18};
}

QSize LayersView::minimumSizeHint() const
{
    return {fontMetrics().height() * 14, fontMetrics().height() * 31 / 2};
}

void LayersView::paintEvent(QPaintEvent *event)
{
    const Colors &colors = colorsOf(palette());
    const Geometry &geometry = currentGeometry();
    QPainter painter(this);
    QRegion outsideChipAreas = event->region();
    for (int level = 0; level < 3; ++level)
        outsideChipAreas -= chipArea(geometry.boxes[level]);
    for (int level = 0; level < 3 && outsideChipAreas.isEmpty(); ++level)
        painter.fillRect(chipArea(geometry.boxes[level]), layerColors(LayerLevel(level), colors).second);
    painter.setRenderHint(QPainter::Antialiasing);
    if (!outsideChipAreas.isEmpty())
        paintBackground(painter, geometry);
    const qreal remaining = isMoving() ? 1 - m_motion.currentValue().toReal() : 0;
    painter.setFont(font());
    painter.setPen(colors.dim);
    for (int level = 0; level < 3; ++level) {
        const QRect area = chipArea(geometry.boxes[level]);
        if (event->region().intersects(area) && std::ranges::count(geometry.chips, LayerLevel(level), &Chip::level) == 0)
            painter.drawText(area.adjusted(qRound(fontMetrics().height() * kLayerPadding) - kBoxBorder, 0, 0, 0),
                             Qt::AlignVCenter, tr("no rows"));
    }
    for (Chip chip : geometry.chips) {
        chip.rect.translate((m_startOfMotion.value(chip.item.text, chip.rect.topLeft()) - chip.rect.topLeft()) * remaining);
        paintChip(painter, chip);
    }
}

/// The part of a box that has a plain background.
QRect LayersView::chipArea(const QRectF &box) const
{
    const qreal header = QFontMetricsF(font(), this).height() * kLayerHeader;
    return box.adjusted(kBoxBorder, header - 2, -kBoxBorder, -kBoxBorder).toRect();
}

void LayersView::paintBackground(QPainter &painter, const Geometry &geometry) const
{
    const Colors &colors = colorsOf(palette());
    painter.setPen(hasFocus() ? colors.transaction : colors.text);
    painter.setFont(boldLayerFont(font()));
    painter.drawText(geometry.title, Qt::TextWordWrap, m_layers.title);
    for (int level = 0; level < 3; ++level)
        paintBox(painter, LayerLevel(level), geometry.boxes[level]);
    paintArrow(painter, geometry.arrows[0], m_layers.writeText, false);
    paintArrow(painter, geometry.arrows[1], m_layers.syncText, m_layers.isSyncMissing);
    painter.setPen(colors.text);
    painter.setFont(font());
    if (!geometry.note.isEmpty())
        painter.drawText(geometry.note, Qt::TextWordWrap | (m_isSteady ? Qt::AlignVCenter : Qt::AlignBottom), m_layers.note);
}

void LayersView::paintBox(QPainter &painter, LayerLevel level, const QRectF &box) const
{
    const Colors &colors = colorsOf(palette());
    const StorageLayers::Layer &layer = m_layers.layers[level];
    const qreal em = QFontMetricsF(font(), this).height();
    const auto [ink, paper] = layerColors(level, colors);
    painter.setPen(layer.isWiped ? QPen(colors.bad, 1.6, Qt::DashLine) : QPen(ink, 1));
    painter.setBrush(paper);
    painter.drawRoundedRect(box.adjusted(1, 1, -1, -1), 5, 5);
    QRectF header(box.left() + em * kLayerPadding, box.top(), box.width() - 2 * em * kLayerPadding, em * kLayerHeader);
    painter.setFont(boldLayerFont(font()));
    painter.setPen(ink);
    painter.drawText(header, Qt::AlignVCenter, layer.name);
    header.setLeft(header.left() + QFontMetricsF(boldLayerFont(font()), this).horizontalAdvance(layer.name) + em * 0.3);
    const QString subtitle = layer.isWiped ? QStringLiteral("✕ ") + layer.subtitle : layer.subtitle;
    painter.setFont(font());
    painter.setPen(layer.isWiped ? colors.bad : ink);
    painter.drawText(header, Qt::AlignVCenter | Qt::AlignRight,
                     QFontMetricsF(painter.font(), this).elidedText(subtitle, Qt::ElideRight, header.width() + 2));
}

void LayersView::paintChip(QPainter &painter, const Chip &chip) const
{
    const Colors &colors = colorsOf(palette());
    const ChipState state = chip.item.state;
    const QColor ink = state == ChipState::Lost || state == ChipState::Corrupt ? colors.bad
                       : state == ChipState::AtRisk                            ? colors.warn
                       : state == ChipState::Uncommitted                       ? colors.ghost
                       : chip.item.isRow                                       ? colors.text
                                                                               : colors.dim;
    painter.setPen(QPen(ink, 1, state == ChipState::Uncommitted ? Qt::DashLine : Qt::SolidLine));
    painter.setBrush(state == ChipState::Corrupt ? colors.badFill : colors.base);
    const qreal radius = chip.item.isRow ? 3 : chip.rect.height() / 2;
    painter.drawRoundedRect(chip.rect, radius, radius);
    painter.setFont(font());
    const qreal room = chip.rect.width() - 4;
    painter.drawText(chip.rect, Qt::AlignCenter,
                     chip.textWidth <= room ? chip.item.text
                                            : QFontMetricsF(font(), this).elidedText(chip.item.text, Qt::ElideMiddle, room));
    if (state == ChipState::Lost) {
        const qreal y = chip.rect.center().y() + 0.5;
        painter.drawLine(QPointF(chip.rect.left() + 3, y), QPointF(chip.rect.right() - 3, y));
    }
}

void LayersView::paintArrow(QPainter &painter, const QRectF &strip, const QString &text, bool isMissing) const
{
    const Colors &colors = colorsOf(palette());
    const qreal em = QFontMetricsF(font(), this).height(), x = strip.left() + em * 0.8;
    const QColor ink = isMissing ? colors.warn : colors.text;
    painter.setPen(QPen(ink, 1.6, isMissing ? Qt::DotLine : Qt::SolidLine));
    painter.drawLine(QPointF(x, strip.top() + 1), QPointF(x, strip.bottom() - 3));
    if (!isMissing) {
        painter.setBrush(ink);
        painter.setPen(Qt::NoPen);
        const qreal top = strip.bottom() - em * 0.5;
        painter.drawPolygon(QPolygonF{{x - em * 0.28, top}, {x + em * 0.28, top}, {x, strip.bottom()}});
    }
    const QRectF label = strip.adjusted(em * 1.5, 0, 0, 0);
    painter.setPen(ink);
    painter.setFont(isMissing ? boldLayerFont(font()) : font());
    painter.drawText(label, Qt::AlignVCenter | Qt::TextWordWrap, text);
}

} // namespace retrylab
