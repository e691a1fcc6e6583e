#pragma once

#include "narration/storagelayers.h"

#include <QHash>
#include <QVariantAnimation>
#include <QWidget>

#include <optional>

namespace retrylab {

/// Draws process memory, the OS page cache and the disk, with the rows that each holds.
class LayersView : public QWidget
{
    Q_OBJECT
public:
    explicit LayersView(QWidget *parent = nullptr);

    void setLayers(const StorageLayers &layers);
    const StorageLayers &layers() const { return m_layers; }
    /// Whether rows slide to their new layer.
    void setAnimated(bool animated) { m_isAnimated = animated; }
    /// For an audience: the layers keep their places and sizes, whatever they hold.
    void setSteady(bool steady);
    /// The room that steady layers need, in lines of text.
    static constexpr QSizeF steadySize{29, 16.7};
    bool isMoving() const { return m_motion.state() == QAbstractAnimation::Running; }

    /// The height at which every row is visible.
    int fullHeight(int width) const;
    /// The width at which no label is shortened in this font.
    qreal fullWidth(const QFont &font) const;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    struct Chip
    {
        StorageLayers::Item item;
        StorageLayers::Level level = StorageLayers::Memory;
        QRectF rect;
        qreal textWidth = 0;
    };
    struct Geometry
    {
        QSize size; ///< With the font, what it was computed for.
        QFont font;
        QRectF title, note;
        std::array<QRectF, 3> boxes;
        std::array<QRectF, 2> arrows;
        QList<Chip> chips;
        qreal height = 0;
    };

    using TextWidths = QHash<QString, qreal>;

    const Geometry &currentGeometry();
    Geometry layOut(qreal width, qreal height) const;
    QList<Chip> flowChips(StorageLayers::Level level, qreal width, int maxLines, TextWidths &widths) const;
    QRect chipArea(const QRectF &box) const;
    void startMotion(const Geometry &before, const Geometry &after);
    qreal wrappedHeight(const QFont &font, const QString &text, qreal width) const;
    void paintBackground(QPainter &painter, const Geometry &geometry) const;
    void paintBox(QPainter &painter, StorageLayers::Level level, const QRectF &box) const;
    void paintChip(QPainter &painter, const Chip &chip) const;
    void paintArrow(QPainter &painter, const QRectF &strip, const QString &text, bool isMissing) const;

    StorageLayers m_layers;
    std::optional<Geometry> m_geometry;
    bool m_isAnimated = false, m_isSteady = false;
    QVariantAnimation m_motion;
    QHash<QString, QPointF> m_startOfMotion; ///< By the text of the chip.
};

} // namespace retrylab
