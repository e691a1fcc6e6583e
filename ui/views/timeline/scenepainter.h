#pragma once

class QPainter;

namespace retrylab {

struct Colors;
struct Scene;
class SceneFont;

/// Paints the scene at the painter's origin, on screen or in a figure.
void paintScene(QPainter &painter, const Scene &scene, const SceneFont &font, const Colors &colors);

} // namespace retrylab
