#pragma once

class QPainter;

namespace retrylab {

struct Colors;
class StepListLayout;

/// Paints at the painter's origin. `hoveredPoint` is the number of the cut point under the mouse.
void paintStepList(QPainter &painter, const StepListLayout &layout, const Colors &colors, int hoveredPoint = -1);

} // namespace retrylab
