#pragma once

#include <QRectF>
#include <QString>

#include <optional>

class QPainter;
class QPalette;

namespace retrylab {

struct RailLayout;

/// The flag that marks the kill point on a rail, and its preview under the mouse.
struct KillFlag
{
    enum class Grip { Free, Held, Dragged };

    std::optional<int> gap;
    bool isInside = false; ///< Within the step that follows `gap`.
    bool cutsPower = false;
    std::optional<int> hovered;
    Grip grip = Grip::Free;

    /// Null if no kill point is selected.
    QRectF rect(const RailLayout &layout) const { return gap ? rectAt(layout, *gap, true) : QRectF(); }
    /// Whether the point is on the cross that clears the kill point.
    bool isOnCross(const RailLayout &layout, const QPointF &at) const;
    void paint(QPainter &painter, const RailLayout &layout, const QPalette &palette) const;

private:
    QString text(bool isSelected) const;
    QRectF rectAt(const RailLayout &layout, int at, bool isSelected) const;
};

} // namespace retrylab
