#pragma once

#include "model/experiment/fault.h"

#include <QRectF>
#include <QString>

#include <optional>

class QPainter;
class QPalette;

namespace retrylab {

struct RailLayout;

/// The flag that marks the kill point on a rail, and its preview under the mouse. If the run on the page has another fault, that
/// one gets a flag of its own, and the selected kill point is drawn as pending.
struct KillFlag
{
    enum class Grip { Free, Held, Dragged };
    struct RunFault
    {
        std::optional<int> gap;
        bool isInside = false;
        bool cutsPower = false;
        bool isAnywhere = false;

        bool operator==(const RunFault &) const = default;
    };

    std::optional<int> gap;
    bool isInside = false; ///< Within the step that follows `gap`.
    bool cutsPower = false;
    bool isAnywhere = false; ///< Every kill point is selected, and `gap` is empty.
    bool isOfRelay = false;  ///< The worker's flag for kills anywhere then serves both.
    FaultTarget target;
    std::optional<int> hovered;
    Grip grip = Grip::Free;
    std::optional<RunFault> run; ///< Nothing if no run is shown.

    /// Whether the selected kill point applies only to the next run.
    bool isPending() const { return (gap || isAnywhere) && run && *run != RunFault{gap, isInside, cutsPower, isAnywhere}; }
    /// Null unless the run's fault has a flag of its own.
    QRectF runRect(const RailLayout &layout) const;
    /// Null if no kill point is selected.
    QRectF rect(const RailLayout &layout) const;
    /// Whether the point is on the cross that clears the kill point.
    bool isOnCross(const RailLayout &layout, const QPointF &at) const;
    void paint(QPainter &painter, const RailLayout &layout, const QPalette &palette) const;

private:
    QString text(bool isSelected) const;
    QRectF rectAt(const RailLayout &layout, int at, bool isSelected) const;
};

} // namespace retrylab
