#pragma once

#include "views/timeline/diagramcanvas.h"

namespace retrylab {

struct DiagramOptions
{
    QSizeF size; ///< In pixels. A height of 0 lets the diagram be as high as it needs.
    qreal minScale = 1, maxScale = 1;
    DiagramOffers offers = {};
    bool showsControls = false; ///< Buttons and other signs that something can be clicked.
    bool canFold = false;
    int selectedClient = -1;
    /// Messages and rows are on their way from where they were in this diagram, by `progress` from 0 to 1.
    const SystemDiagram *before = nullptr;
    qreal progress = 1;
};

/// The clients on the left, their messages beside them, and the server on the right.
DiagramScene layOutDiagram(const SystemDiagram &diagram, const SceneFont &font, const DiagramOptions &options);

} // namespace retrylab
