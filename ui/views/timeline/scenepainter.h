#pragma once

#include <QtGlobal>

#include <limits>

class QPainter;

namespace retrylab {

struct Colors;
struct Scene;
class SceneFont;

/// What changes a scene's appearance without changing its layout.
struct SceneState
{
    static constexpr qsizetype end = std::numeric_limits<qsizetype>::max();

    qsizetype position = end; ///< Later events are hidden, and a cursor marks the position.
    int highlightedClient = -1;
    int highlightedTry = 0;    ///< 0: every attempt.
    bool showsPointer = false; ///< Points out the latest event to an audience.
    /// A dot travels along the arrows of the events from `travelFrom` to `position`. `travelled` goes from 0 to 1.
    qsizetype travelFrom = end;
    qreal travelled = 0;
};

/// Paints the scene at the painter's origin, on screen or in a figure.
void paintScene(QPainter &painter, const Scene &scene, const SceneFont &font, const Colors &colors, const SceneState &state = {});

} // namespace retrylab
