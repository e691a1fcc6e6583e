#pragma once

#include "views/timeline/diagramscene.h"

namespace retrylab {

/// In lines of text.
inline constexpr qreal foldedDiagramHeight = 1.5;

/// The clients, the server and what is stored, on one line that a click unfolds.
DiagramScene layOutFoldedDiagram(const SystemDiagram &diagram, const SceneFont &font, const DiagramOptions &options);

} // namespace retrylab
