#pragma once

#include "model/experiment/fault.h"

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
    std::optional<int> gap;
    bool isInside = false; ///< Within the step that follows `gap`.
    bool cutsPower = false;
    bool isAnywhere = false; ///< Every kill point is selected, and `gap` is empty.
    bool isOfRelay = false;  ///< The worker's flag for kills anywhere then serves both.
    FaultTarget target;
    std::optional<int> hovered;

    /// Null if no kill point is selected.
    QRectF rect(const RailLayout &layout) const;
    void paint(QPainter &painter, const RailLayout &layout, const QPalette &palette) const;

private:
    QString text(bool isSelected) const;
    QRectF rectAt(const RailLayout &layout, int at, bool isSelected) const;
};

} // namespace retrylab
